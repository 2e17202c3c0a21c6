import type { ChatModel } from '../../../client/chat-model.js';
import type { ChatSession } from '../../../client/chat-session.js';
import { printable } from '../../../client/display-text/printable.js';
import { PersonalClient } from '../../../client/rpc/personal-client.js';
import type { TerminalDrafts } from '../../conversation/terminal-drafts.js';
import type { Navigation } from '../../navigation/navigation.js';
import { titleOf } from '../../render/conversation-title.js';
import type { Look } from '../../render/row.js';
import { cut } from '../../render/text.js';
import { ChoicePanel } from '../../widgets/choice-panel.js';
import { sentence } from '../../widgets/form.js';
import { ActivityPanel } from './activity-panel.js';
import { RemindersPanel } from './reminders-panel.js';
import { SavedPanel } from './saved-panel.js';

export type PersonalPanelsDependencies = {
  readonly session: ChatSession;
  readonly model: ChatModel;
  readonly drafts: TerminalDrafts;
  readonly say: (text: string, tone?: Look['tone']) => void;
};

/** What belongs to the person alone, and is the same on all devices. */
export class PersonalPanels {
  constructor(
    private readonly navigation: Navigation,
    private readonly parts: PersonalPanelsDependencies,
  ) {}

  showSaved(): void {
    const { navigation } = this;
    const { model, session, say } = this.parts;
    const { people } = model;
    navigation.showPanel(
      new SavedPanel(navigation.panelOpener, {
        client: session.client,
        people,
        say,
        titleOf: (id) => this.titleOf(id),
        goTo: (saved) => navigation.openMessage(saved.message ?? saved),
      }),
    );
  }

  showReminders(): void {
    const { navigation } = this;
    navigation.showPanel(
      new RemindersPanel(navigation.panelOpener, this.parts, (message) => navigation.openMessage(message)),
    );
  }

  showActivity(): void {
    const { navigation } = this;
    const { model, session } = this.parts;
    navigation.showPanel(
      new ActivityPanel(navigation.panelOpener, {
        client: session.client,
        people: model.people,
        titleOf: (id) => this.titleOf(id),
        goTo: (message) => navigation.openMessage(message),
      }),
    );
  }

  private titleOf(id: string): string {
    const { model } = this.parts;
    const conversation = model.getSnapshot().conversations.find((one) => one.id === id);
    return conversation ? titleOf(conversation, model.people.nameOf) : '';
  }

  showOtherDraft(): void {
    const { navigation } = this;
    const { drafts, say } = this.parts;
    const id = navigation.open?.thread ? undefined : navigation.open?.names.conversationId;
    const other = drafts.otherOf(id);
    if (id === undefined || !other) {
      say('No other device has a newer draft.');
      return;
    }
    const close = () => navigation.closePanel();
    const use = () => {
      drafts.take(id);
      close();
    };
    const keep = () => {
      void drafts.keepOwn(id);
      close();
    };
    navigation.showPanel(
      new ChoicePanel(
        navigation.panelOpener,
        'Another device has a newer draft',
        cut(printable(other.text), 1_000),
        [
          { key: 'u', label: 'replace my draft with this one', run: use },
          { key: 'k', label: 'keep my draft on all devices', run: keep },
          { key: 'n', label: 'decide later', run: close },
        ],
      ),
    );
  }

  async toggleSection(section: 'pinned' | 'archive'): Promise<void> {
    const { navigation } = this;
    const { session, say } = this.parts;
    const line = navigation.lines[navigation.marks.at];
    const id = line?.target.conversationId;
    if (!line || id === undefined) return;
    const isThere = line.section === section;
    try {
      await PersonalClient.of(session.client).setSection(id, isThere ? 'main' : section);
      const [done, undone] = section === 'pinned' ? ['Pinned', 'Unpinned'] : ['Archived', 'Unarchived'];
      say(`${isThere ? undone : done} ${line.title}.`);
    } catch (error) {
      say(sentence(error), 'bad');
    }
  }

  askToMarkAllRead(): void {
    const { navigation } = this;
    navigation.showPanel(
      new ChoicePanel(navigation.panelOpener, 'Mark all as read?', 'This includes threads and mentions.', [
        { key: 'y', label: 'mark all as read', run: async () => this.markAllRead() },
      ]),
    );
  }

  private async markAllRead(): Promise<void> {
    const { session, say } = this.parts;
    await PersonalClient.of(session.client).markAllRead();
    this.navigation.panelOpener.back();
    say('Marked everything as read.');
  }

  async markUnread(): Promise<void> {
    const { navigation } = this;
    const { model, session, say } = this.parts;
    const line = navigation.lines[navigation.marks.at];
    const id = line?.target.conversationId;
    if (!line || id === undefined) return;
    // Whoever stays reads it.
    navigation.closeConversation(id);
    try {
      await model.settleReading();
      await PersonalClient.of(session.client).markUnread(id);
      say(`Marked ${line.title} as unread.`);
    } catch (error) {
      say(sentence(error), 'bad');
    }
  }
}
