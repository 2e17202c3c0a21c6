import { unavailableText } from '../../client-node/encryption-text.js';
import { isUnreadable } from '../../model/content/encryption.js';
import { buttonChoices } from '../panels/messages/bot-panels.js';
import { PollActions } from './poll-actions.js';
import { TasksPanel, tasksOf } from '../panels/messages/tasks-panel.js';
import type { ChatSession } from '../../client/chat-session.js';
import { printable } from '../../client/display-text/printable.js';
import { hasLostUrgency, type OutboxEntry } from '../../client/outbox/outbox-entry.js';
import { BlockClient } from '../../client/rpc/block-client.js';
import type { ThreadName } from '../../client/rpc/thread-client.js';
import { UrgentClient } from '../../client/rpc/urgent-client.js';
import { rightsIn } from '../../client/rules/group-rights.js';
import type { Group, Message } from '../../client/types.js';
import type { OpenConversation } from '../conversation/open-conversation.js';
import { messageHints, type MessageAction } from '../input/message-keys.js';
import type { Hint } from '../input/shortcut.js';
import type { FilePanels } from '../panels/messages/file-panels.js';
import { showUrgentPanel } from '../panels/messages/urgent-panel.js';
import { clockTime } from '../render/dates.js';
import type { Look } from '../render/row.js';
import { cut } from '../render/text.js';
import type { MessageBlocks } from '../timeline/message-blocks.js';
import { ChoicePanel } from '../widgets/choice-panel.js';
import { FormPanel } from '../widgets/form-panel.js';
import type { PanelOpener } from '../widgets/panel.js';
import { MessageChanges } from './message-changes.js';
import { askAboutRefusal } from './refusal-question.js';

/** The actions that don't work in an encrypted conversation. */
const plainOnly = new Map<MessageAction, string>([
  ['forward', 'Forwarded messages'],
  ['move', 'Moves between threads'],
  ['report', 'Reports'],
]);

/** The actions on the selected message. */
export class MessageActions {
  readonly polls: PollActions;
  private readonly changes: MessageChanges;

  constructor(
    private readonly host: PanelOpener,
    private readonly parts: {
      readonly session: ChatSession;
      readonly files: FilePanels;
      readonly openThread: (thread: ThreadName) => void;
      readonly showMove: (open: OpenConversation, message: Message) => void;
      readonly say: (text: string, tone?: Look['tone']) => void;
    },
  ) {
    this.polls = new PollActions(host, parts);
    this.changes = new MessageChanges(host, parts);
  }

  hintsFor(open: OpenConversation | undefined): readonly Hint[] {
    const selected = open?.scroll.selected;
    if (selected === undefined) return [];
    if (open?.timeline.getSnapshot().changes?.some(({ key }) => key === selected))
      return [['Enter', 'review']];
    const waits = open?.timeline.getSnapshot().pending.some(({ key }) => key === selected);
    if (waits) return messageHints('unsent');
    const message = open?.timeline.getSnapshot().messages.find(({ seq }) => String(seq) === selected);
    const isOwn = message?.senderId === this.parts.session.saved.accountId;
    const except = new Set<MessageAction>(open?.isEncrypted ? plainOnly.keys() : []);
    if (isUnreadable(message?.encryption)) except.add('edit');
    if (!message || !this.isAuthor(message) || message.content?.type === 'call') except.add('edit');
    // Moderators pin in a group.
    if (open?.group && !rightsIn(open.group).moderate) except.add('pin');
    if (message?.editTime === undefined) except.add('versions');
    if (!message?.files) except.add('files');
    if (isOwn) except.add('report');
    if (open?.thread) except.add('unread');
    if (!open || open.thread) except.add('thread');
    if (!open?.group || !(isOwn || rightsIn(open.group).moderate)) except.add('move');
    const hints = messageHints('sent', except);
    if (message?.content?.type === 'poll' && !message.content.closed) return [['Enter', 'vote'], ...hints];
    if (message?.content?.type === 'urgent') return [['Enter', 'acknowledgments'], ...hints];
    if (message?.content?.type === 'buttons') return [['Enter', 'buttons'], ...hints];
    return message && this.mayTick(message) ? [['Enter', 'tasks'], ...hints] : hints;
  }

  /** Returns true if the text gets the focus. */
  act(action: MessageAction, open: OpenConversation, blocks: MessageBlocks): boolean {
    const { selected } = open.scroll;
    const message = selected === undefined ? undefined : blocks.messageOf(selected);
    const entry = selected === undefined ? undefined : blocks.entryOf(selected);
    const refused = selected === undefined ? undefined : blocks.changeOf(selected);
    if (refused) {
      void askAboutRefusal(this.host, this.parts.session, open, refused);
      return true;
    }
    if (!message && !entry) {
      if (action === 'use') return true;
      this.parts.say('Choose a message with ↑ and ↓ first.');
      return false;
    }
    if (message) {
      const { content } = message;
      const excluded = open.isEncrypted ? plainOnly.get(action) : undefined;
      if (excluded !== undefined) this.parts.say(unavailableText(excluded), 'bad');
      else if (action === 'edit' && isUnreadable(message.encryption))
        this.parts.say("This message can't be decrypted, so you can't edit it.", 'bad');
      else if (action === 'delete') this.askDelete(message, open.group);
      else if (action === 'use' && open.isFolded(message)) open.unfold(message);
      else if (action === 'use' && content?.type === 'poll') this.polls.vote(open, message, content);
      else if (action === 'use' && content?.type === 'urgent') this.showUrgent(message, open.group);
      else if (action === 'use' && content?.type === 'buttons')
        this.host.show(
          new ChoicePanel(
            this.host,
            'Press a button',
            '',
            buttonChoices(
              this.host,
              this.parts,
              { conversationId: message.conversationId, seq: message.seq },
              content.buttons,
            ),
          ),
        );
      else if (action === 'use' && this.mayTick(message))
        this.host.show(new TasksPanel(this.host, this.parts.session.outbox, open, message));
      else if (action === 'use') return true;
      else if (action === 'drop') this.parts.say('This message was already sent. Press d to delete it.');
      else if (action === 'move' && !open.group) this.parts.say('Messages can only be moved in channels.');
      else if (action === 'thread')
        this.parts.openThread({
          conversationId: message.conversationId,
          threadSeq: message.threadSeq ?? message.seq,
        });
      else if (message.deleted) this.parts.say('This message was deleted.');
      else if (action === 'move') this.parts.showMove(open, message);
      else if (action === 'report') this.askReport(message, open.group);
      else if (action === 'files') this.parts.files.showSave(message);
      else if (action === 'edit' && content?.type === 'call') this.parts.say("Calls can't be edited.");
      else if (action === 'edit' && content?.type === 'poll' && this.isAuthor(message))
        this.polls.edit(message, content);
      else return this.changes.act(action, open, message);
      return false;
    }
    if (!entry) return false;
    if (action === 'edit' || action === 'use') return this.edit(entry, open);
    this.askDrop(entry);
    return false;
  }

  showUrgent(message: Message, group?: Group): void {
    const { session, say } = this.parts;
    showUrgentPanel(this.host, message, {
      urgent: UrgentClient.of(session.client),
      accountId: session.saved.accountId,
      moderates: group !== undefined && rightsIn(group).moderate,
      say,
    });
  }

  private isAuthor({ senderId, forwardedFrom }: Message): boolean {
    return senderId === this.parts.session.saved.accountId && forwardedFrom === undefined;
  }

  private mayTick(message: Message): boolean {
    return this.isAuthor(message) && tasksOf(message).length > 0;
  }

  private askDelete(message: Message, group: Group | undefined): void {
    const { conversationId, seq, senderId, sender, text, createTime, deleted } = message;
    const { session, say } = this.parts;
    const remove = async (forEveryone: boolean) => {
      await session.outbox.change({ kind: 'delete', conversationId, seqs: [seq], forEveryone });
      this.host.close();
      say('The message will be deleted when the server is available.');
    };
    const isOwn = senderId === session.saved.accountId;
    const forAll = !deleted && (isOwn || (group !== undefined && rightsIn(group).moderate));
    const others = group ? 'others can still see it' : 'the other person can still see it';
    const excerpt = deleted ? '(deleted)' : cut(printable(text.replace(/\s+/g, ' ')), 200);
    this.host.show(
      new ChoicePanel(this.host, 'Delete this message?', `${clockTime(createTime)} ${sender}: ${excerpt}`, [
        { key: 'm', label: `delete for me (${others})`, run: () => remove(false) },
        ...(forAll ? [{ key: 'e', label: 'delete for everyone', run: () => remove(true) }] : []),
        { key: 'n', label: 'keep it', run: () => this.host.back() },
      ]),
    );
  }

  private askReport({ conversationId, seq, senderId }: Message, group: Group | undefined): void {
    const { session, say } = this.parts;
    if (senderId === session.saved.accountId) {
      say("You can only report other people's messages.");
      return;
    }
    this.host.show(
      new FormPanel(this.host, {
        title: 'Report this message',
        text: `${group ? 'Admins and channel moderators' : 'Admins'} will see the message, your name and your reason.`,
        fields: [{ label: 'Reason' }],
        doing: 'Reporting…',
        submit: async ([reason = '']) => {
          await BlockClient.of(session.client).report({ conversationId, seq, reason });
          this.host.close();
          say(group ? 'Report sent to the moderators.' : 'Report sent to the admins.');
        },
      }),
    );
  }

  private edit(entry: OutboxEntry, open: OpenConversation): boolean {
    if (hasLostUrgency(entry)) {
      this.parts.say('This message was already sent. Press x to dismiss the notice.', 'bad');
      return false;
    }
    if (entry.tried && entry.state !== 'refused') {
      this.parts.say("This message is being sent and can't be edited right now.", 'bad');
      return false;
    }
    if (entry.content?.type === 'poll') {
      if (entry.state === 'refused') this.polls.create(open, entry);
      else this.parts.say("You can edit the poll after it's sent, or press x to discard it.");
      return false;
    }
    if (open.editor.text !== '' && !open.draft.purpose) {
      this.parts.say('Send or clear your draft first.', 'bad');
      return false;
    }
    open.draft.purpose = { kind: 'unsent', key: entry.key };
    open.editor.set(entry.text);
    open.scroll.toEnd();
    return true;
  }

  private askDrop(entry: OutboxEntry): void {
    const { session, say } = this.parts;
    const fate =
      entry.tried && entry.state !== 'refused'
        ? "It may already have been sent, although the server hasn't confirmed that."
        : "It hasn't been sent.";
    const [title, text] = hasLostUrgency(entry)
      ? ['Discard this notice?', "The message was already sent. Discarding the notice won't delete it."]
      : ['Discard this message?', fate];
    this.host.show(
      new ChoicePanel(this.host, title, text, [
        {
          key: 'x',
          label: 'discard',
          run: async () => {
            await session.outbox.drop(entry.key);
            this.host.close();
            say('Discarded.');
          },
        },
        { key: 'n', label: 'keep it', run: () => this.host.back() },
      ]),
    );
  }
}
