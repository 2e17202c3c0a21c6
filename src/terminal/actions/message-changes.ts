import type { ChatSession } from '../../client/chat-session.js';
import { printable } from '../../client/display-text/printable.js';
import { readersText } from '../../client/display-text/readers-text.js';
import { PersonalClient } from '../../client/rpc/personal-client.js';
import { ReadReceiptClient } from '../../client/rpc/read-receipt-client.js';
import type { Message } from '../../client/types.js';
import type { OpenConversation } from '../conversation/open-conversation.js';
import type { MessageAction } from '../input/message-keys.js';
import { ForwardPanel } from '../panels/messages/forward-panel.js';
import { ReactionPanel } from '../panels/messages/reaction-panel.js';
import { reminderForm } from '../panels/messages/reminder-form.js';
import { dateAndTime } from '../render/dates.js';
import type { Look } from '../render/row.js';
import { ChoicePanel } from '../widgets/choice-panel.js';
import { sentence } from '../widgets/form.js';
import type { PanelOpener } from '../widgets/panel.js';

type ChangingAction = Exclude<
  MessageAction,
  'use' | 'delete' | 'drop' | 'report' | 'files' | 'thread' | 'move'
>;

/** What a person does to a message that was sent: reply, edit, react, pin, forward, look at earlier texts. */
export class MessageChanges {
  constructor(
    private readonly host: PanelOpener,
    private readonly parts: {
      readonly session: ChatSession;
      readonly say: (text: string, tone?: Look['tone']) => void;
    },
  ) {}

  /** Returns true if the text gets the focus. */
  act(action: ChangingAction, open: OpenConversation, message: Message): boolean {
    switch (action) {
      case 'reply':
        open.draft.purpose = { kind: 'reply', message };
        return true;
      case 'edit':
        return this.edit(open, message);
      case 'react':
        this.askReaction(message);
        return false;
      case 'pin':
        void this.pin(open, message);
        return false;
      case 'readers':
        void this.showReaders(open, message);
        return false;
      case 'unread':
        if (open.thread) this.parts.say("Threads can't be marked as unread.", 'bad');
        else void this.markUnread(message);
        return false;
      case 'remind':
        this.host.show(reminderForm(this.host, this.parts, message));
        return false;
      case 'save':
        void this.save(message);
        return false;
      case 'forward':
        this.host.show(new ForwardPanel(this.host, { ...this.parts, message }));
        return false;
      case 'versions':
        void this.showVersions(message);
        return false;
    }
  }

  private edit(open: OpenConversation, message: Message): boolean {
    const { seq, senderId, forwardedFrom } = message;
    // It only repeats the names of the files.
    const text = message.withoutText ? '' : message.text;
    const { say, session } = this.parts;
    if (senderId !== session.saved.accountId || forwardedFrom !== undefined) {
      say('You can only edit your own messages.');
      return false;
    }
    if (open.editor.text !== '' && !open.draft.purpose) {
      say('Send or clear your draft first.', 'bad');
      return false;
    }
    const { left } = open.draft;
    const base = left?.seq === seq ? left.base : session.outbox.baseOf(message);
    open.draft.purpose = { kind: 'edit', seq, before: text, base };
    open.draft.left = undefined;
    open.editor.set(left?.seq === seq ? left.text : text);
    return true;
  }

  private askReaction(message: Message): void {
    const { conversationId, seq } = message;
    const react = async (emoji: string, remove: boolean) => {
      await this.parts.session.outbox.change({ kind: 'react', conversationId, seq, emoji, remove });
      this.host.close();
    };
    this.host.show(new ReactionPanel(this.host, this.parts.session.client, message, react));
  }

  private async pin(open: OpenConversation, message: Message): Promise<void> {
    const { say } = this.parts;
    const isPinned = message.pinned === true;
    try {
      await open.timeline.pin(message.seq, { remove: isPinned });
      say(isPinned ? 'Message unpinned.' : 'Message pinned for everyone.');
    } catch (error) {
      say(sentence(error), 'bad');
    }
  }

  private async markUnread(message: Message): Promise<void> {
    const { session, say } = this.parts;
    try {
      await PersonalClient.of(session.client).markUnreadFrom(message);
      say('Marked as unread from here. Reopening the conversation clears the mark.');
    } catch (error) {
      say(sentence(error), 'bad');
    }
  }

  private async save({ conversationId, seq }: Message): Promise<void> {
    const { session, say } = this.parts;
    try {
      await PersonalClient.of(session.client).saveMessage({ conversationId, seq });
      say('Message saved. To see your saved messages, press Ctrl-O, then m.');
    } catch (error) {
      say(sentence(error), 'bad');
    }
  }

  private async showReaders(open: OpenConversation, { conversationId, seq }: Message): Promise<void> {
    const { session, say } = this.parts;
    try {
      const readers = await ReadReceiptClient.of(session.client).list({ conversationId, seq });
      const nameOf = (username: string) => open.nameOf(username);
      const back = { key: 'b', label: 'back', run: () => this.host.back() };
      this.host.show(new ChoicePanel(this.host, 'Read receipts', readersText(readers, nameOf), [back]));
    } catch (error) {
      say(sentence(error), 'bad');
    }
  }

  private async showVersions({ conversationId, seq, editTime }: Message): Promise<void> {
    const { session, say } = this.parts;
    if (editTime === undefined) {
      say("This message hasn't been edited.");
      return;
    }
    try {
      const versions = await session.client.changes.listVersions({ conversationId, seq });
      const lines = versions.map(({ text, createTime }) => `${dateAndTime(createTime)}  ${printable(text)}`);
      const back = { key: 'b', label: 'back', run: () => this.host.back() };
      this.host.show(new ChoicePanel(this.host, 'Edit history', lines.join('\n'), [back]));
    } catch (error) {
      say(sentence(error), 'bad');
    }
  }
}
