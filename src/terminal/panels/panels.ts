import { KeyPanels } from './encryption/key-panels.js';
import { TrustPanels } from './encryption/trust-panels.js';
import { showEphemeral } from './messages/bot-panels.js';
import type { ChatModel } from '../../client/chat-model.js';
import type { ChatSession } from '../../client/chat-session.js';
import type { Target } from '../../client/types.js';
import { LostMessages } from '../../client/rewind/lost-messages.js';
import { isEncrypted } from '../../model/content/encryption.js';
import { ConversationTitles } from '../conversation/conversation-titles.js';
import type { TerminalDrafts } from '../conversation/terminal-drafts.js';
import type { Key } from '../input/key-parser.js';
import type { Logins } from '../login/logins.js';
import type { Navigation } from '../navigation/navigation.js';
import type { Look } from '../render/row.js';
import { ChoicePanel } from '../widgets/choice-panel.js';
import { AccountPanels } from './account/account-panels.js';
import { SessionsPanel } from './account/sessions-panel.js';
import { ClusterPanel } from './cluster-panel.js';
import { GroupPanels } from './groups/group-panels.js';
import { HelpPanel } from './help-panel.js';
import { LostPanel } from './messages/lost-panel.js';
import { MessageSearchPanel } from './messages/message-search-panel.js';
import { PersonalPanels } from './messages/personal-panels.js';
import { ScheduledPanels } from './messages/scheduled-panels.js';
import { ThreadPanels } from './messages/thread-panels.js';
import { UnjoinedHitPanel } from './messages/unjoined-hit-panel.js';
import { DrillNotice } from './notifications/drill-notice.js';
import { HealthLine } from './notifications/health-line.js';
import { NoticeLine } from './notifications/notice-line.js';
import { QuietPanel } from './notifications/quiet-panel.js';
import { PeoplePanel } from './people/people-panel.js';

export type PanelsDependencies = {
  readonly session: ChatSession;
  readonly model: ChatModel;
  readonly drafts: TerminalDrafts;
  readonly logins: Logins;
  readonly say: (text: string, tone?: Look['tone']) => void;
  /** Handles a key as if it were typed now. */
  readonly onKey: (key: Key) => void;
  readonly quit: () => void;
  /** Runs an action that ends the login, and then closes the workspace. Throws what the action throws. */
  readonly leave: (action: () => Promise<void>) => Promise<void>;
};

/** Opens the panels. Each panel is a file of its own, and has a method here for the keys and the menu. */
export class Panels {
  private readonly account: AccountPanels;
  private readonly groups: GroupPanels;
  private readonly personal: PersonalPanels;
  readonly trust: TrustPanels;
  readonly drill: DrillNotice;
  readonly notices: NoticeLine;
  readonly health: HealthLine;
  readonly lost: LostMessages;
  readonly threads: ThreadPanels;
  readonly scheduled: ScheduledPanels;

  constructor(
    private readonly navigation: Navigation,
    private readonly parts: PanelsDependencies,
  ) {
    this.account = new AccountPanels(navigation.panelOpener, { ...parts, people: navigation.people });
    this.trust = new TrustPanels(navigation.panelOpener, parts.session);
    this.drill = new DrillNotice(parts.session.client, parts.model, parts.say);
    this.notices = new NoticeLine(parts.session.client, parts.model);
    this.health = new HealthLine(parts.session.client, parts.model);
    this.lost = new LostMessages(parts.session.client, parts.session.sent);
    this.threads = new ThreadPanels(navigation, parts);
    this.groups = new GroupPanels(navigation, {
      ...parts,
      showTrust: async (id) => this.trust.showMembers(id),
      showThreads: (id) => this.threads.showOfGroup(id),
    });
    this.scheduled = new ScheduledPanels(navigation.panelOpener, parts);
    this.personal = new PersonalPanels(navigation, parts);
  }

  showHelp(): void {
    this.navigation.showPanel(new HelpPanel(this.navigation.panelOpener));
  }

  showMenu(): void {
    this.navigation.showPanel(
      new ChoicePanel(this.navigation.panelOpener, 'Menu', '', [
        ...(this.lost.getSnapshot().length > 0
          ? [{ key: 'r', label: 'lost messages', run: () => this.showLost() }]
          : []),
        ...(this.drill.isPending
          ? [{ key: 'y', label: 'acknowledge the drill', run: () => void this.drill.answer() }]
          : []),
        ...(this.notices.all.length > 0
          ? [{ key: 'n', label: 'notices', run: () => this.showNotices() }]
          : []),
        { key: 'f', label: 'search messages', run: () => this.showSearch() },
        { key: 'g', label: 'channels', run: () => this.showGroups() },
        { key: 't', label: 'threads you follow', run: () => this.threads.showFollowed() },
        { key: 'i', label: 'activity', run: () => this.showActivity() },
        { key: 'm', label: 'saved messages', run: () => this.showSaved() },
        { key: 'l', label: 'scheduled messages', run: () => this.scheduled.showList() },
        { key: 'e', label: 'reminders', run: () => this.personal.showReminders() },
        {
          key: 'b',
          label: 'replies from bots',
          run: () => showEphemeral(this.navigation.panelOpener, this.parts),
        },
        { key: 's', label: 'settings', run: () => this.showAccount() },
        { key: 'h', label: 'quiet hours', run: () => this.showQuiet() },
        { key: 'd', label: 'devices', run: () => this.showSessions() },
        { key: 'x', label: 'encryption', run: async () => this.showEncryption() },
        { key: 'c', label: 'cluster', run: () => this.showCluster() },
        { key: 'o', label: 'sign out', run: () => this.account.logOut() },
        { key: 'q', label: 'quit', run: () => this.parts.quit() },
      ]),
    );
  }

  private showNotices(): void {
    const { navigation } = this;
    this.notices.show(navigation.panelOpener, (message) => navigation.openMessage(message));
  }

  private showLost(): void {
    this.navigation.showPanel(new LostPanel(this.navigation.panelOpener, this.lost));
  }

  showPeople(): void {
    const { client } = this.parts.session;
    const onChosen = (target: Target, keys: readonly Key[]) => {
      this.navigation.openTarget(target);
      for (const key of keys) this.parts.onKey(key);
    };
    this.navigation.showPanel(
      new PeoplePanel(this.navigation.panelOpener, { client, people: this.navigation.people, onChosen }),
    );
  }

  /** Finds messages in all conversations. */
  showSearch(): void {
    const { navigation } = this;
    const { session, model } = this.parts;
    const { client } = session;
    const titles = new ConversationTitles(model, client);
    const openId = navigation.open?.timeline.conversationId;
    const panel = new MessageSearchPanel(navigation.panelOpener, {
      encryptedId: isEncrypted(openId) ? openId : undefined,
      client,
      titles,
      people: model.people,
      goTo: (hit, query) => {
        const open = () => {
          navigation.openMessage(hit.message);
          navigation.open?.search.take(hit, query, () => {
            navigation.showPanel(panel);
            panel.resume();
          });
        };
        const group = hit.unjoinedGroup;
        if (!group || model.getSnapshot().conversations.some(({ id }) => id === group.id)) open();
        else
          navigation.panelOpener.show(
            new UnjoinedHitPanel(navigation.panelOpener, { client, hit, group, open }),
          );
      },
    });
    navigation.showPanel(panel);
  }

  showGroups(): void {
    this.groups.showGroups();
  }

  /** What can be done with the open conversation. */
  showConversation(): void {
    const { open } = this.navigation;
    if (open?.thread) this.threads.showOpen(open, () => this.groups.showConversation());
    else this.groups.showConversation();
  }

  showActivity(): void {
    this.personal.showActivity();
  }

  /** Messages that the person has saved. */
  showSaved(): void {
    this.personal.showSaved();
  }

  /** What another device has written in the open conversation. */
  showOtherDraft(): void {
    this.personal.showOtherDraft();
  }

  /** Pins or archives the chosen conversation, or puts it back. */
  toggleSection(section: 'pinned' | 'archive'): void {
    void this.personal.toggleSection(section);
  }

  askToMarkAllRead(): void {
    this.personal.askToMarkAllRead();
  }

  /** Marks the chosen conversation as unread. */
  markUnread(): void {
    void this.personal.markUnread();
  }

  /** To be called after each drawing. */
  settle(): void {
    this.groups.settle();
  }

  showAccount(): void {
    this.account.showAccount();
  }

  /** When no device makes a sound. */
  showQuiet(): void {
    const { model, say } = this.parts;
    this.navigation.showPanel(new QuietPanel(this.navigation.panelOpener, { quiet: model.quiet, say }));
  }

  showSessions(): void {
    const { client } = this.parts.session;
    const logOut = () => this.account.logOut();
    this.navigation.showPanel(
      new SessionsPanel(this.navigation.panelOpener, {
        client,
        logOut,
        newPassword: () => this.account.showPassword(),
      }),
    );
  }

  private async showEncryption(): Promise<void> {
    await new KeyPanels(this.navigation.panelOpener, this.parts.session.client, this.parts.say).show();
  }

  showCluster(): void {
    this.navigation.showPanel(new ClusterPanel(this.navigation.panelOpener, this.parts.session.client));
  }
}
