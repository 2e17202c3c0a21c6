import { printable } from '../../../client/display-text/printable.js';
import { retentionText } from '../../../client/display-text/retention-text.js';
import { rightsIn } from '../../../client/rules/group-rights.js';
import type { GroupSettings } from '../../../client/types.js';
import { ChoicePanel } from '../../widgets/choice-panel.js';
import type { Choice } from '../../widgets/choice-panel.js';
import { FormPanel } from '../../widgets/form-panel.js';
import type { PanelOpener } from '../../widgets/panel.js';
import type { GroupConversation, GroupPanelDependencies } from './group-panel.js';

/** What the setting means, and the one that Enter changes it to. */
const receipts = {
  off: { text: 'not shown', next: 'optional' },
  optional: { text: 'shown, but not for people who hide it', next: 'required' },
  required: { text: 'shown, for everybody', next: 'off' },
} as const;

/** The settings of a group that the person may change. Enter changes those that have a few values. */
export class GroupSettingsPanel extends ChoicePanel {
  private conversation: GroupConversation;

  constructor(
    private readonly opener: PanelOpener,
    private readonly parts: Omit<GroupPanelDependencies, 'say'>,
  ) {
    super(opener, 'Settings of the group', '', () => this.settings());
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
        label: `who comes in: ${join === 'open' ? 'everybody who finds it' : 'who is added or invited'}`,
        run: () => this.change({ join: join === 'open' ? 'invited' : 'open' }),
      },
      {
        key: 'r',
        label: `newcomers read: ${history === 'all' ? 'what is written now, too' : 'from their joining on'}`,
        run: () => this.change({ history: history === 'all' ? 'sinceJoining' : 'all' }),
      },
      {
        key: 'w',
        label: `who writes: ${people[posting]}`,
        run: () => this.change({ posting: other(posting) }),
      },
      {
        key: 'a',
        label: `who adds people: ${people[adding]}`,
        run: () => this.change({ adding: other(adding) }),
      },
      {
        key: 's',
        label: `who has read a message: ${receipts[readReceipts].text}`,
        run: () => this.change({ readReceipts: receipts[readReceipts].next }),
      },
      {
        key: 'b',
        label: `every new message begins a topic, with a title: ${group.topics ? 'yes' : 'no'}`,
        run: () => this.change({ topics: !group.topics }),
      },
      ...(join === 'open'
        ? [
            {
              key: 'v',
              label: `can be read before joining: ${group.preview ? 'yes' : 'no'}`,
              run: () => this.change({ preview: !group.preview }),
            },
          ]
        : []),
      {
        key: 'd',
        label: `messages are deleted: ${group.retentionDays ? `after ${retentionText(group)}` : 'as the service does'}`,
        run: () => this.writeDays(),
      },
    ];
  }

  private writeDays(): void {
    const { retentionDays = 0 } = this.conversation.group;
    this.opener.show(
      new FormPanel(this.opener, {
        title: 'Messages are deleted after some days',
        text: 'For everyone, and for good. 0: when the service does it.',
        fields: [{ label: 'Days', value: String(retentionDays) }],
        doing: 'Changing it …',
        submit: async ([text = '']) => {
          if (!/^\d{1,5}$/.test(text.trim())) throw new Error('Give a number of days, such as 30.');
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
        title: `${label} of the group`,
        text: setting === 'title' ? '' : 'It may be empty.',
        fields: [{ label, value }],
        doing: 'Changing it …',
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
