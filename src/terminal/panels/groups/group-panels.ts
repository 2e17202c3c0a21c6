import { encryptionOf } from '../../../client-node/node-encryption.js';
import type { ChatModel } from '../../../client/chat-model.js';
import type { ChatSession } from '../../../client/chat-session.js';
import { printable } from '../../../client/display-text/printable.js';
import { retentionText } from '../../../client/display-text/retention-text.js';
import { TeamClient } from '../../../client/rpc/team-client.js';
import { personIn } from '../../../client/rules/conversation-names.js';
import { rightsIn } from '../../../client/rules/group-rights.js';
import type { Conversation, Group } from '../../../client/types.js';
import { isEncrypted, isEncryptedDirect } from '../../../model/content/encryption.js';
import type { Key } from '../../input/key-parser.js';
import type { Navigation } from '../../navigation/navigation.js';
import { titleOf } from '../../render/conversation-title.js';
import type { Look } from '../../render/row.js';
import { ChoicePanel, type Choice } from '../../widgets/choice-panel.js';
import { FormPanel } from '../../widgets/form-panel.js';
import { sentence } from '../../widgets/form.js';
import type { Panel, PanelOpener } from '../../widgets/panel.js';
import { withSimilarNames } from '../../widgets/similar-names-hint.js';
import { NotificationsPanel } from '../notifications/notifications-panel.js';
import { askBlock, unblock } from '../people/blocked-panel.js';
import { askHistory, namesIn, type GroupConversation, type GroupPanelDependencies } from './group-panel.js';
import { GroupSettingsPanel } from './group-settings-panel.js';
import { InvitationsPanel } from './invitations-panel.js';
import { MemberPanel } from './member-panel.js';
import { MembersPanel } from './members-panel.js';
import { NewGroupPanel } from './new-group-panel.js';
import { OpenGroupsPanel } from './open-groups-panel.js';

/** The panels that find and create groups, and those about the open conversation. */
export class GroupPanels {
  /** For panels about the open conversation. */
  private readonly host: PanelOpener;
  /** All of them. */
  private readonly about = new WeakSet<Panel>();

  constructor(
    private readonly navigation: Navigation,
    private readonly parts: {
      readonly session: ChatSession;
      readonly showThreads: (conversationId: string) => void;
      readonly showTrust: (conversationId: string) => Promise<void>;
      readonly model: Pick<ChatModel, 'quiet'>;
      readonly say: (text: string, tone?: Look['tone']) => void;
      readonly onKey: (key: Key) => void;
    },
  ) {
    const { panelOpener } = navigation;
    const show: PanelOpener['show'] = (panel, again) => {
      this.about.add(panel);
      panelOpener.show(panel, again);
    };
    this.host = { ...panelOpener, show };
  }

  showGroups(): void {
    const { panelOpener: host } = this.navigation;
    host.show(
      new ChoicePanel(host, 'Channels', '', [
        { key: 'f', label: 'browse public channels, or use an invite link', run: () => this.showOpen() },
        { key: 'n', label: 'new channel', run: () => this.showNew('') },
        { key: 'x', label: 'new encrypted channel', run: () => this.askEncryptedHistory() },
      ]),
    );
  }

  /** What can be done with the open conversation. */
  showConversation(): void {
    const { open } = this.navigation;
    const { username, conversationId } = open?.names ?? {};
    if (open?.conversation) this.showAbout(open.conversation);
    else if (username !== undefined) void this.showUnlisted({ username });
    else if (conversationId !== undefined && open?.mayBeGroup) void this.showUnlisted({ conversationId });
    else this.parts.say('Open a conversation first.');
  }

  /** Before the first message to somebody, and while the list is loading, only servers know what is set. */
  private async showUnlisted(target: { username: string } | { conversationId: string }): Promise<void> {
    const { session, say } = this.parts;
    const { open } = this.navigation;
    try {
      const conversation = await session.client.getConversation(target, { unopened: true });
      if (this.navigation.open === open) this.showAbout(conversation);
    } catch (error) {
      say(sentence(error), 'bad');
    }
  }

  private showAbout(conversation: Conversation): void {
    const { people } = this.navigation;
    const { group } = conversation;
    const choices = group ? this.ofGroup({ ...conversation, group }) : this.ofPerson(conversation);
    const text =
      group && !isEncryptedDirect(conversation.id)
        ? [
            `${printable(conversation.title)} · your role: ${group.role}`,
            group.topic,
            group.retentionDays ? `Messages are deleted after ${retentionText(group)}.` : '',
          ]
            .filter(Boolean)
            .join('\n')
        : '';
    this.host.show(
      new ChoicePanel(
        this.host,
        titleOf(conversation, (name) => people.fullName(name)),
        text,
        choices,
      ),
      () => this.showConversation(),
    );
  }

  /** Closes the panels about a group that the person is no longer in. To be called after each drawing. */
  settle(): void {
    const { navigation } = this;
    if (navigation.open?.isLeft && navigation.hasPanel((panel) => this.about.has(panel)))
      navigation.closePanel();
  }

  private ofPerson(conversation: Conversation): readonly Choice[] {
    const person = personIn(conversation);
    const { client } = this.parts.session;
    const parts = { ...this.parts, client, people: this.navigation.people };
    const isBlocked = this.navigation.open?.isBlocked === true;
    const letIn = async (username: string) => {
      await unblock(parts, username);
      this.host.close();
    };
    return [
      { key: 'n', label: 'notifications', run: () => this.showNotifications(conversation) },
      ...(person === undefined || conversation.closed
        ? []
        : [
            {
              key: 'g',
              label: `new channel with ${printable(this.navigation.people.fullName(person))}`,
              run: () => this.showNew(person),
            },
            {
              key: 'x',
              label: 'encrypted direct message',
              run: async () =>
                this.navigation.openTold(await (await encryptionOf(client)).openDirect(person)),
            },
            {
              key: 'b',
              label: isBlocked ? 'unblock' : 'block',
              run: () => (isBlocked ? letIn(person) : askBlock(this.host, parts, person)),
            },
          ]),
    ];
  }

  private ofGroup(conversation: GroupConversation): readonly Choice[] {
    const { group } = conversation;
    const rights = rightsIn(group);
    const { people } = this.navigation;
    const parts = { ...this.parts, client: this.parts.session.client, people, conversation };
    const { host } = this;
    const members = { key: 'm', label: `members: ${group.memberCount}`, run: () => this.showMembers(parts) };
    const add = { key: 'a', label: 'add people', run: () => this.showAdding(parts) };
    const invite = {
      key: 'i',
      label: 'invite links',
      run: () => host.show(new InvitationsPanel(host, parts)),
    };
    const tell = { key: 'n', label: 'notifications', run: () => this.showNotifications(conversation) };
    const set = {
      key: 's',
      label: 'channel settings',
      run: () => host.show(new GroupSettingsPanel(host, parts)),
    };
    const banned = { key: 'b', label: 'banned people', run: () => this.showBanned(parts) };
    const leave = { key: 'l', label: 'leave channel', run: () => this.askLeave(parts) };
    const remove = { key: 'd', label: 'delete channel', run: () => this.askDelete(parts) };
    const { id } = conversation;
    const threads = { key: 't', label: 'threads', run: () => this.parts.showThreads(id) };
    const trust = {
      key: 'x',
      label: 'encryption: who can read your messages',
      run: async () => this.parts.showTrust(id),
    };
    if (isEncryptedDirect(id)) return [trust, threads, tell];
    return [
      members,
      ...(isEncrypted(id) ? [trust] : []),
      ...(rights.add ? [add] : []),
      ...(rights.add && !isEncrypted(id) ? [invite] : []),
      threads,
      tell,
      ...(rights.moderate ? [set, banned] : []),
      // The last member can only delete the group.
      ...(group.memberCount > 1 ? [leave] : []),
      ...(rights.own ? [remove] : []),
    ];
  }

  private showOpen(): void {
    const { client } = this.parts.session;
    this.navigation.showPanel(
      new OpenGroupsPanel(this.navigation.panelOpener, {
        client,
        onJoined: (group, keys) => {
          this.navigation.openTold(group);
          for (const key of keys) this.parts.onKey(key);
        },
      }),
    );
  }

  private askEncryptedHistory(): void {
    const { panelOpener: host } = this.navigation;
    host.show(
      new ChoicePanel(
        host,
        'Which messages can new members see?',
        "In an encrypted channel, this can't be changed later.",
        [
          { key: 'n', label: 'only new messages', run: () => this.showNew('', 'sinceJoining') },
          { key: 'e', label: 'all messages', run: () => this.showNew('', 'all') },
        ],
      ),
    );
  }

  private showNew(people: string, encryptedHistory?: Group['history']): void {
    const { client } = this.parts.session;
    const onCreated = (group: Conversation) => this.navigation.openTold(group);
    this.navigation.showPanel(
      new NewGroupPanel(this.navigation.panelOpener, { client, people, encryptedHistory, onCreated }),
    );
  }

  private showNotifications(conversation: Conversation): void {
    const { session, model, say } = this.parts;
    const { quiet } = model;
    this.host.show(new NotificationsPanel(this.host, { client: session.client, quiet, conversation, say }));
  }

  private showMembers(parts: GroupPanelDependencies): void {
    const { host } = this;
    const me = this.parts.session.saved.accountId;
    const write = (username: string) => this.navigation.openTarget({ username });
    const close = () => host.back(members);
    const block = (username: string) => askBlock({ ...host, close }, parts, username);
    const members = new MembersPanel(host, {
      ...parts,
      onChosen: (member) =>
        host.show(new MemberPanel({ ...host, close }, { ...parts, member, me, write, block })),
    });
    host.show(members, () => this.showMembers(this.latest(parts)));
  }

  /** With the group as it is after a change. */
  private latest(parts: GroupPanelDependencies): GroupPanelDependencies {
    const conversation = this.navigation.open?.timeline.getSnapshot().conversation;
    const { group } = conversation ?? {};
    return conversation && group ? { ...parts, conversation: { ...conversation, group } } : parts;
  }

  private showBanned(parts: GroupPanelDependencies): void {
    const { client, conversation, say } = parts;
    const { host } = this;
    const close = () => host.back();
    host.show(
      new MembersPanel(host, {
        ...parts,
        banned: true,
        onChosen: ({ username }) => {
          const run = async () => {
            await client.groups.addMembers({ conversationId: conversation.id, usernames: [username] });
            close();
            say(`${username} is a member again.`);
          };
          const choices = [{ key: 'a', label: 'add back to the channel', run }];
          const name = printable(parts.people.fullName(username));
          host.show(new ChoicePanel(host, `${name} · banned`, '', choices));
        },
      }),
      () => this.showBanned(parts),
    );
  }

  private showAdding({ client, conversation, say }: GroupPanelDependencies): void {
    const { host } = this;
    askHistory(host, conversation, (allHistory) =>
      host.show(
        new FormPanel(host, {
          title: 'Add people',
          text: 'Enter usernames, separated by spaces.',
          fields: [{ label: 'People' }],
          doing: 'Adding…',
          submit: async ([text = '']) => {
            const teams = TeamClient.of(client);
            const teamNames = new Set((await teams.list()).map(({ name }) => name));
            const named = namesIn(text).filter((name) => teamNames.has(name.toLowerCase()));
            const usernames = namesIn(text).filter((name) => !named.includes(name));
            if (usernames.length > 0 || named.length === 0)
              await client.groups
                .addMembers({ conversationId: conversation.id, usernames, allHistory })
                .catch(async (error: unknown) => {
                  throw await withSimilarNames(client, error, text.trim());
                });
            for (const name of named)
              usernames.push(
                ...(await teams.addToGroup({ name, conversationId: conversation.id, allHistory })),
              );
            host.close();
            say(usernames.length === 1 ? 'Added 1 person.' : `Added ${usernames.length} people.`);
          },
        }),
      ),
    );
  }

  private askLeave({ client, conversation, say }: GroupPanelDependencies): void {
    const heir =
      conversation.group.role === 'owner'
        ? " If you're the only owner, the longest-standing moderator becomes the owner. If there are no moderators, another member becomes the owner."
        : '';
    this.ask(
      `Leave ${titleOf(conversation)}?`,
      `You'll lose access to its messages.${heir}`,
      'leave channel',
      async () => {
        const owner = await client.groups.leave(conversation.id);
        this.navigation.closeConversation(conversation.id);
        const left = `You left ${titleOf(conversation)}.`;
        say(owner === undefined ? left : `${left} ${printable(owner)} is now the owner.`);
      },
    );
  }

  private askDelete({ client, conversation, say }: GroupPanelDependencies): void {
    const text = 'This permanently deletes the channel and all its messages for everyone.';
    this.ask(`Delete ${titleOf(conversation)}?`, text, 'delete channel', async () => {
      await client.groups.delete(conversation.id);
      this.navigation.closeConversation(conversation.id);
      say(`Deleted ${titleOf(conversation)}.`);
    });
  }

  /** Asks before something that cannot be undone. */
  private ask(title: string, text: string, label: string, action: () => Promise<void>): void {
    const { host } = this;
    const run = async () => {
      await action();
      host.close();
    };
    host.show(
      new ChoicePanel(host, title, text, [
        { key: 'n', label: 'cancel', run: () => host.back() },
        { key: 'y', label: `yes, ${label}`, run },
      ]),
    );
  }
}
