import { printable } from '../../../client/display-text/printable.js';
import { retentionText } from '../../../client/display-text/retention-text.js';
import { rightsIn } from '../../../client/rules/group-rights.js';
import type { GroupSettings } from '../../../client/types.js';
import { ChoicePanel, type Choice } from '../../widgets/choice-panel.js';
import { FormPanel } from '../../widgets/form-panel.js';
import type { PanelOpener } from '../../widgets/panel.js';
import type { GroupConversation, GroupPanelDependencies } from './group-panel.js';

/** What the setting means, and the one that Enter changes it to. */
const receipts = {
  off: { text: 'off', next: 'optional' },
  optional: { text: 'optional (people can hide theirs)', next: 'required' },
  required: { text: 'required for everyone', next: 'off' },
} as const;

/** The settings of a group that the person may change. Enter changes those that have a few values. */
export class GroupSettingsPanel extends ChoicePanel {
  private conversation: GroupConversation;

  constructor(
    private readonly opener: PanelOpener,
    private readonly parts: Omit<GroupPanelDependencies, 'say'>,
  ) {
    super(opener, 'Channel settings', '', () => this.settings());
    this.conversation = parts.conversation;
  }

  private settings(): readonly Choice[] {
    const { title, group } = this.conversation;
    const { handle, topic, join, history, posting, adding, readReceipts = 'off' } = group;
    const people = { all: 'all members', moderators: 'moderators' };
    const other = (one: 'all' | 'moderators') => (one === 'all' ? 'moderators' : 'all');
    const texts: Choice[] = [
      { key: 't', label: `title: ${printable(title)}`, run: () => this.write('title', 'Title', title) },
      {
        key: 'o',
        label: `description: ${printable(topic)}`,
        run: () => this.write('topic', 'Description', topic),
      },
    ];
    if (!rightsIn(group).own) return texts;
    return [
      ...texts,
      { key: 'h', label: `handle: ${handle}`, run: () => this.write('handle', 'Handle', handle) },
      {
        key: 'i',
        label: `visibility: ${join === 'open' ? 'public' : 'private'}`,
        run: () => (join === 'open' ? this.change({ join: 'invited' }) : this.askForPreview()),
      },
      {
        key: 'r',
        label: `history for new members: ${history === 'all' ? 'all messages sent while history is on' : 'only since they joined'}`,
        run: () => this.change({ history: history === 'all' ? 'sinceJoining' : 'all' }),
      },
      {
        key: 'w',
        label: `who can post: ${people[posting]}`,
        run: () => this.change({ posting: other(posting) }),
      },
      {
        key: 'a',
        label: `who can add people: ${people[adding]}`,
        run: () => this.change({ adding: other(adding) }),
      },
      {
        key: 's',
        label: `read receipts: ${receipts[readReceipts].text}`,
        run: () => this.change({ readReceipts: receipts[readReceipts].next }),
      },
      {
        key: 'b',
        label: `start a titled topic with every new message: ${group.topics ? 'yes' : 'no'}`,
        run: () => this.change({ topics: !group.topics }),
      },
      ...(join === 'open'
        ? [
            {
              key: 'v',
              label: `preview before joining: ${group.preview ? 'yes' : 'no'}`,
              run: () => this.change({ preview: !group.preview }),
            },
          ]
        : []),
      {
        key: 'd',
        label: `delete messages after: ${group.retentionDays ? retentionText(group) : 'workspace default'}`,
        run: () => this.writeDays(),
      },
    ];
  }

  private askForPreview(): void {
    const open = (preview: boolean) => async () => {
      await this.change({ join: 'open', preview });
      this.opener.back(this);
    };
    this.opener.show(
      new ChoicePanel(
        this.opener,
        'Make this channel public?',
        'Anyone except guests will be able to join. With a preview, they can also read and search the messages that a new member would see, without joining.',
        [
          { key: 'p', label: 'public, with a preview', run: open(true) },
          { key: 'n', label: 'public, but people must join to read', run: open(false) },
        ],
      ),
    );
  }

  private writeDays(): void {
    const { retentionDays = 0 } = this.conversation.group;
    this.opener.show(
      new FormPanel(this.opener, {
        title: 'Delete messages automatically',
        text: 'Messages older than this are permanently deleted for everyone. Enter 0 to use the workspace default.',
        fields: [{ label: 'Days', value: String(retentionDays) }],
        doing: 'Saving…',
        submit: async ([text = '']) => {
          if (!/^\d{1,5}$/.test(text.trim())) throw new Error('Enter a number of days, such as 30.');
          await this.change({ retentionDays: Number(text.trim()) });
          this.opener.back(this);
        },
      }),
    );
  }

  private async change(settings: Partial<GroupSettings>): Promise<void> {
    const { id: conversationId } = this.conversation;
    const changed = await this.parts.client.groups.update({ conversationId, ...settings });
    if (changed.group) this.conversation = { ...changed, group: changed.group };
  }

  private write(setting: 'title' | 'topic' | 'handle', label: string, value: string): void {
    this.opener.show(
      new FormPanel(this.opener, {
        title: `Channel ${label.toLowerCase()}`,
        text: setting === 'title' ? '' : 'You can leave this empty.',
        fields: [{ label, value }],
        doing: 'Saving…',
        submit: async ([text = '']) => {
          await this.change({
            [setting]: setting === 'handle' ? text.trim().replace(/^#/, '') : text.trim(),
          });
          this.opener.back(this);
        },
      }),
    );
  }
}
