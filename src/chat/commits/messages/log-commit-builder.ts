import { isDeepStrictEqual } from 'node:util';
import { UrgentChanges } from './urgent-changes.js';
import { isBot } from '../../../model/bots.js';
import { editableFor } from '../../../model/limits.js';
import type { Write } from '../../../storage/kv/store.js';
import type { Message, Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import type { LogHead } from '../../message-log/log-ends.js';
import { buttonsIn } from '../../message-log/buttons.js';
import { pollIn } from '../../message-log/message-content.js';
import { putMessage, type StoredMessage } from '../../message-log/message-log.js';
import { optionIdsOf } from '../../message-log/votes.js';
import type { Writer } from '../../people/usernames.js';
import { fileWrites } from '../../tables/attached-file.js';
import { isImported } from '../../tables/imported-id.js';
import type { MessageRecord } from '../../tables/message-record.js';
import { tables } from '../../tables/tables.js';
import type { AmendmentRule } from './amendment.js';
import { isCurrentVersion, isSameEdit } from './edit-marks.js';
import { editedContent } from './edited-content.js';
import { MessageCommitBuilder, firstAnnotation } from './message-commit-builder.js';
import type {
  Amend,
  AnswerUrgent,
  Appended,
  Append,
  ClosePoll,
  Delete,
  Edit,
  Escalate,
  MessageOperation,
  Pin,
} from './message-operations.js';
import { onlyTicksTasks } from './only-ticks-tasks.js';
import { ReactionChange } from './reaction-change.js';
import type { ReferencedMessages } from './referenced-messages.js';
import type { SentIndex } from './sent-index.js';

/** For people. Also the number of earlier texts, and of marks, that a message keeps without a legal hold. */
export const maxEdits = 100;
export const maxPins = 100;

/** A conversation as stored at one revision of its head. */
export type LogState = { readonly head: LogHead; readonly revision: number };

/** After a text was copied for a legal hold, the message was edited or the hold has ended. The deletion has to start again. */
export class HeldCopyOutdated extends ChatError {
  constructor() {
    super('CONTENDED');
  }
}

/** What a commit is based on. */
export type CommitBase = {
  readonly conversationId: string;
  readonly index: SentIndex | undefined;
  readonly named: ReferencedMessages;
  readonly now: Time;
  readonly amendmentRule: AmendmentRule;
  /** An earlier commit with the same operations may still be applied. */
  readonly unsure: boolean;
};

/** Builds one commit to a conversation's log, operation by operation. */
export abstract class LogCommitBuilder<
  Operation extends { readonly reject: (error: unknown) => void },
  State,
> {
  readonly writes: Write[] = [];
  readonly appended: { readonly seq: number; readonly record: MessageRecord }[] = [];
  /** Changes to messages that were stored before. */
  readonly messages: MessageCommitBuilder;
  private readonly urgent: UrgentChanges;
  /** Callbacks that tell each operation its outcome, once the commit is durable. */
  private readonly outcomes: (() => void)[] = [];
  private readonly sent = new Map<string, number>();

  constructor(protected readonly base: CommitBase) {
    this.messages = new MessageCommitBuilder(base.conversationId, base.named);
    this.urgent = new UrgentChanges(base, this.messages, (seq) => {
      this.log(seq);
    });
  }

  protected abstract get head(): LogHead | undefined;
  /** Applies an operation, or throws ChatError before it has changed anything. */
  protected abstract apply(operation: Operation): void;
  /** The sender's number; -1 if it is not a member. Throws CONVERSATION_NOT_FOUND. */
  protected abstract senderOf(operation: Append): number;
  /** Adds a new message. Throws ChatError if the sender may not send it. */
  protected abstract write(operation: Append, sender: number): Message;
  /** Throws ChatError if the caller may not delete these messages. */
  protected abstract requireDeletable(operation: Delete, messages: readonly StoredMessage[]): void;
  /** Updates counters after messages were deleted. */
  protected abstract noteDeleted(messages: readonly StoredMessage[]): void;
  /**
   * The number of the person who changes a message. Throws ChatError if it may not change or read the
   * message.
   */
  protected abstract changerOf(operation: MessageOperation): number;
  /** The people and teams that an edited message mentions. Also updates the marks of mentions. */
  protected abstract editMentions(
    operation: Edit,
    message: StoredMessage,
  ): Pick<MessageRecord, 'mentions' | 'teams'>;
  /** Stores the number of the last change log entry in the head. */
  protected abstract noteLogged(number: number): void;
  protected abstract setEpoch(epoch: number): void;
  /** Writes that are shared by all operations, such as that of the head. */
  protected abstract headWrite(): readonly Write[];
  /** The conversation after the commit, which got this revision. */
  abstract state(revision: number): State | undefined;

  add(operation: Operation): void {
    try {
      this.apply(operation);
    } catch (error) {
      this.outcomes.push(() => {
        operation.reject(error);
      });
    }
  }

  /** Stores a higher epoch in the head, even if the operations change nothing. */
  raiseEpoch(epoch: number): void {
    if (this.head && !this.head.closed && this.head.epoch < epoch) this.setEpoch(epoch);
  }

  /** Whether there is anything to commit. */
  get changed(): boolean {
    return this.writes.length > 0 || this.messages.changed;
  }

  /** All writes of the commit. */
  finish(): readonly Write[] {
    return [...this.writes, ...this.messages.writes, ...this.headWrite()];
  }

  settle(): void {
    for (const tell of this.outcomes) tell();
  }

  protected tell(outcome: () => void): void {
    this.outcomes.push(outcome);
  }

  protected append(operation: Append): void {
    const tell = (outcome: Appended) => {
      this.tell(() => {
        operation.resolve(outcome);
      });
    };
    const { index, unsure } = this.base;
    const sender = this.senderOf(operation);
    const name = `${sender}:${operation.clientMessageId}`;
    const sentAs = this.sent.get(name) ?? index?.find(sender, operation.clientMessageId);
    if (sentAs !== undefined) {
      tell({ sentAs });
      return;
    }
    if (index && index.from > operation.unsentBefore) {
      // A retry would hide that an earlier commit may have stored the message.
      if (unsure) throw new ChatError('OUTCOME_UNKNOWN');
      tell('again');
      return;
    }
    if (operation.unavailable) throw operation.unavailable;
    if (operation.escalation) this.urgent.requireRoom();
    const message = this.write(operation, sender);
    if (operation.escalation) this.urgent.open(message, operation.escalation);
    this.sent.set(name, message.seq);
    tell({ message });
  }

  /** Adds a message. The caller updates the head. */
  protected put(seq: number, record: MessageRecord): void {
    const { conversationId } = this.base;
    this.writes.push(putMessage(conversationId, seq, record));
    if (record.files.length > 0) {
      const fileIds = record.files.map(([fileId]) => fileId);
      this.writes.push(...fileWrites(conversationId, seq, fileIds));
    }
    // An import writes the annotations of its messages itself, so the writer must not remember them as having none.
    if (isImported(record)) return;
    if (record.replyTo > 0 || record.forwardedFrom !== null || record.files.length > 0 || record.content) {
      // Exports find urgent messages by this row. 0.6.0 also chooses an export's version by the others.
      const value = tables.annotation.encode(firstAnnotation(record));
      this.writes.push({ type: 'put', key: tables.annotation.key(conversationId, seq), value });
    }
    this.appended.push({ seq, record });
  }

  /** The message to which a new one replies. Throws REPLY_NOT_FOUND. */
  protected quoted({ replyTo }: Append): StoredMessage | undefined {
    if (replyTo === 0) return undefined;
    const message = this.base.named.messages.get(replyTo);
    if (!message) throw new ChatError('REPLY_NOT_FOUND');
    return message;
  }

  protected delete(operation: Delete): void {
    const { head, messages } = this;
    if (!head) throw new ChatError('CONVERSATION_NOT_FOUND');
    const found = operation.seqs.map((seq) => messages.get(seq));
    this.requireDeletable(operation, found);
    const fresh = found.filter(({ record }) => record.text !== null);
    const { kept } = operation;
    const isCopied = ({ seq, record }: StoredMessage): boolean =>
      kept.get(seq) === record.editTime && this.base.named.copied.has(seq);
    if (fresh.some((one) => kept.has(one.seq) && !isCopied(one))) throw new HeldCopyOutdated();
    // Include messages that were deleted earlier: an interrupted deletion may have left reactions.
    const reacted = found.filter(
      (one) => !fresh.includes(one) || messages.annotation(one.seq).emojis.length > 0,
    );
    this.tell(() => {
      operation.resolve(reacted.map(({ seq }) => seq));
    });
    if (fresh.length === 0) return;
    for (const message of fresh) messages.erase(message, { isHeld: kept.has(message.seq) });
    this.noteDeleted(fresh);
    const number = head.deletions + 1;
    messages.logDeleted(
      fresh.map(({ seq }) => seq),
      number,
    );
    this.noteLogged(number);
  }

  /** The title of a message after its text was edited. */
  protected editedTitle({ title }: MessageRecord, _text: string): string {
    return title;
  }

  /** Whether the person can close the polls and cancel the urgent messages of others. */
  protected moderates(_sender: Writer): boolean {
    return false;
  }

  /** Changes a stored message, or its reactions, votes or pin. */
  protected change(operation: MessageOperation): void {
    try {
      const changer = this.changerOf(operation);
      const message = this.messages.get(operation.seq);
      const { text, event } = message.record;
      if (event !== '') throw new ChatError('EVENT_NOT_CHANGEABLE');
      if (text === null) {
        if (!('remove' in operation) || !operation.remove) throw new ChatError('MESSAGE_DELETED');
        this.tell(operation.resolve);
      } else if (operation.type === 'edit') this.edit(operation, message, changer);
      else if (operation.type === 'closePoll') this.closePoll(operation, message, changer);
      else if (operation.type === 'amend') this.amend(operation, message, changer);
      else if (operation.type === 'answerUrgent') this.answerUrgent(operation, changer);
      else if (operation.type === 'pin') this.pin(operation, changer);
      else {
        new ReactionChange(this.messages, operation, changer, () => this.log(operation.seq)).apply();
        this.tell(operation.resolve);
      }
    } catch (cause) {
      // The refusal may only be due to an earlier attempt that was applied.
      throw this.base.unsure ? new ChatError('OUTCOME_UNKNOWN', { cause }) : cause;
    }
  }

  private edit(operation: Edit, message: StoredMessage, editor: number): void {
    const { messages, base } = this;
    const { seq, text, mark } = operation;
    const { record } = message;
    if (record.sender !== editor || record.forwardedFrom !== null) throw new ChatError('NOT_THE_AUTHOR');
    const { edits, versions } = messages.annotation(seq);
    const done = edits.find((one) => isSameEdit(one, mark));
    if (done === undefined) {
      // An alert can end days after it began, and a status message is updated without end.
      const isByBot = isBot(operation.sender.folded);
      const isLate = base.now - record.createTime > editableFor && !isByBot;
      const isWorn = edits.length >= maxEdits;
      // A task list is ticked for days. Its oldest marks are dropped, so only the base can stop a late retry.
      if ((isLate || (isWorn && !isByBot)) && !(operation.base && onlyTicksTasks(record.text ?? '', text)))
        throw new ChatError(isLate ? 'EDIT_TOO_LATE' : 'EDITS_TOO_MANY');
      const isStale = operation.base && !isCurrentVersion(base.conversationId, operation.base, record, edits);
      const hasOtherButtons =
        operation.content?.type === 'buttons' &&
        !isDeepStrictEqual(operation.content.buttons, buttonsIn(record.content));
      if (isStale && (text !== record.text || hasOtherButtons)) throw new ChatError('EDIT_CONFLICT');
      const content = isStale ? undefined : editedContent(operation, record, messages.annotation(seq));
      // An option can be replaced by one with the same words.
      const hasOtherOptions = content && optionIdsOf(content).join() !== optionIdsOf(pollIn(record)).join();
      // The votes of replaced options stay stored.
      if (isWorn && hasOtherOptions) throw new ChatError('EDITS_TOO_MANY');
      if (text !== record.text || hasOtherOptions || hasOtherButtons) {
        const mentions = this.editMentions(operation, message);
        // Always later than the previous edit, whatever the clock says, because clients find the latest text
        // by this time.
        const time = Math.max(base.now, record.createTime, record.editTime + 1);
        const change = { text, content, ...mentions, editTime: time, title: this.editedTitle(record, text) };
        if (versions < maxEdits || operation.isHeld) messages.edit(message, change);
        else messages.rewrite(message, change);
        this.log(seq);
      }
      // Remember the edit even if the text is the same. Repeating it after a later edit must not undo that
      // one.
      messages.setAnnotation(seq, { edits: [...edits, mark].slice(-maxEdits) });
    } else if (done !== mark) throw new ChatError('CLIENT_EDIT_ID_REUSED');
    this.tellChanged(operation);
  }

  private closePoll(operation: ClosePoll, message: StoredMessage, closer: number): void {
    const poll = pollIn(message.record);
    if (!poll) throw new ChatError('NOT_A_POLL');
    if (message.record.sender !== closer && !this.moderates(operation.sender))
      throw new ChatError('POLL_NOT_YOURS');
    if (!poll.closed) {
      this.messages.rewrite(message, { content: { ...poll, closed: true } });
      this.log(message.seq);
    }
    this.tellChanged(operation);
  }

  private amend(operation: Amend, message: StoredMessage, person: number): void {
    const { amendmentRule, now } = this.base;
    const change = amendmentRule(message.record, { person, details: operation.details, now });
    if (change) {
      this.messages.rewrite(message, change);
      this.log(message.seq);
    }
    this.tellChanged(operation);
  }

  protected answerUrgent(operation: AnswerUrgent, person: number): void {
    this.urgent.answer(operation, person, this.moderates(operation.sender));
    this.tellChanged(operation);
  }

  /** `isGone`: the conversation is being deleted, so none of its rows may be written again. */
  protected escalate(operation: Escalate, isGone: boolean): void {
    if (!isGone) this.urgent.escalate(operation);
    this.tell(operation.resolve);
  }

  private tellChanged(operation: Edit | ClosePoll | Amend | AnswerUrgent): void {
    const { messages } = this;
    const { seq } = operation;
    const annotation = messages.annotation(seq);
    const { accountId } = operation.sender;
    const own = annotation.emojis.filter((emoji) => messages.reactionOf(accountId, seq, emoji) !== undefined);
    const outcome = { stored: messages.get(seq), annotation, own };
    this.tell(() => {
      operation.resolve(outcome);
    });
  }

  private pin({ seq, remove, resolve }: Pin, number: number): void {
    const { messages, base } = this;
    const { seqs, people, times } = messages.pins;
    if (seqs.includes(seq) === remove) {
      if (!remove && seqs.length >= maxPins) throw new ChatError('PINS_TOO_MANY');
      this.log(seq);
      messages.setAnnotation(seq, { pinned: !remove });
      if (remove) messages.unpin(seq);
      else
        messages.setPins({
          seqs: [...seqs, seq],
          people: [...people, number],
          times: [...times, base.now],
        });
    }
    this.tell(resolve);
  }

  /** Adds the message to the change log and returns the number of its entry. */
  protected log(seq: number): number {
    const last = this.head?.deletions ?? 0;
    const number = this.messages.log(seq, last + 1);
    if (number > last) this.noteLogged(number);
    return number;
  }
}
