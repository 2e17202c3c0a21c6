import type { Key, Store, Write } from '../../../storage/kv/store.js';
import type { Message } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import {
  emptyHead,
  isBlocking,
  readableBy,
  withEdited,
  withReadable,
} from '../../membership/direct-heads.js';
import { directMembers } from '../../message-log/member-lookup.js';
import { plainMessage, type StoredMessage } from '../../message-log/message-log.js';
import { toMessage } from '../../message-log/to-message.js';
import type { Writer } from '../../people/usernames.js';
import { closedAt, isReadable, openedAt } from '../../tables/readable-ranges.js';
import type { MessageRecord } from '../../tables/message-record.js';
import { tables, type HeadRecord, type InfoRecord } from '../../tables/tables.js';
import { LogCommitBuilder, type CommitBase, type LogState } from '../messages/log-commit-builder.js';
import type { LogKind } from '../messages/log-kind.js';
import {
  appendWeight,
  changeWeightOf,
  changesUrgent,
  editBytes,
  type Append,
  type Delete,
  type LogOperation,
  type Edit,
  type MessageOperation,
} from '../messages/message-operations.js';
import type { ReferencedMessages } from '../messages/referenced-messages.js';
import { noThreads, type ThreadBase } from '../threads/thread-base.js';
import { DirectThreads, readDirectThreads, threadNeeds } from './direct-threads.js';

export type DirectState = LogState & {
  readonly info: InfoRecord;
  readonly head: HeadRecord;
  /** The threads that the next commit refers to, if any. */
  threads?: ThreadBase | undefined;
};

const nobody: InfoRecord = { memberIds: [], memberNames: [], memberDeleted: [] };

/** One of the two people blocks or unblocks the other. */
export type BlockChange = {
  readonly type: 'block';
  readonly accountId: string;
  readonly blocks: boolean;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
};

export type DirectOperation = LogOperation | BlockChange;

/** Whether the conversation has no message yet, only a head that says who blocks whom. */
export function isUnopened({ info, head }: DirectState): boolean {
  return info.memberIds.length === 0 && !head.closed;
}

/** The log of a direct conversation: between two people, or one person's notes to itself. */
export class DirectLog implements LogKind<DirectState, DirectOperation> {
  readonly headKey: Key;

  constructor(
    private readonly conversationId: string,
    /** For the conversation's own rows, which the check of the head covers. */
    private readonly replica: Pick<Store, 'read'>,
  ) {
    this.headKey = tables.head.key(conversationId);
  }

  async read(store: Pick<Store, 'read'>): Promise<DirectState | undefined> {
    const { results } = await store.read([
      { key: tables.info.key(this.conversationId) },
      { key: tables.head.key(this.conversationId) },
    ]);
    const [info, head] = [results[0]?.[0], results[1]?.[0]];
    if (!head) return undefined;
    return {
      // An account that is deleted before its first message leaves a closed head without an info record.
      info: info ? tables.info.decode(info.value) : nobody,
      head: tables.head.decode(head.value),
      revision: head.revision,
    };
  }

  /**
   * Most refusals are final, such as those for a deleted account or another person's message. A refusal
   * because of a block or a missing thread is not: check it against the current state.
   */
  answersByCurrentState(state: DirectState | undefined): boolean {
    return state !== undefined && (state.head.blockers.length > 0 || state.threads !== undefined);
  }

  async prepare(
    state: DirectState | undefined,
    operations: readonly DirectOperation[],
    named: ReferencedMessages,
  ): Promise<readonly DirectOperation[]> {
    if (!state) return operations;
    const needs = [];
    // Every send passes here, and V8 doesn't inline `flatMap`.
    for (const one of operations) if (one.type !== 'block') needs.push(...threadNeeds(one, named));
    state.threads =
      needs.length === 0
        ? undefined
        : await readDirectThreads(this.replica, this.conversationId, state, needs, named.messages);
    return operations;
  }

  draft(state: DirectState | undefined, base: CommitBase): DirectDraft {
    return new DirectDraft(state, base);
  }

  async senderOf({ info }: DirectState, { accountId }: Writer): Promise<number> {
    return Promise.resolve(info.memberIds.indexOf(accountId));
  }

  async toMessage({ info }: DirectState, { seq, record }: StoredMessage): Promise<Message> {
    return Promise.resolve(toMessage(this.conversationId, seq, record, directMembers(info)));
  }

  weigh(operation: DirectOperation) {
    if (operation.type === 'block') return { operations: 1, bytes: 3_000 };
    if (operation.type === 'append') {
      const { operations, bytes } = appendWeight(operation);
      const rows = operation.thread > 0 ? 4 : 0;
      return { operations: operations + rows, bytes: bytes + rows * 300 };
    }
    if (operation.type === 'delete') {
      // An edited message or one with reactions has further rows.
      const operations = operation.seqs.length * 3 + 4;
      return { operations, bytes: operation.seqs.length * 600 };
    }
    const bytes = operation.type === 'edit' ? editBytes(operation) : 1_000;
    return { operations: changeWeightOf(operation), bytes };
  }

  frees({ type }: DirectOperation): boolean {
    return type === 'delete' || type === 'block' || changesUrgent({ type });
  }
}

class DirectDraft extends LogCommitBuilder<DirectOperation, DirectState> {
  private info: InfoRecord | undefined;
  protected head: HeadRecord | undefined;
  private readonly threads: DirectThreads;

  constructor(
    private readonly before: DirectState | undefined,
    base: CommitBase,
  ) {
    super(base);
    this.info = before && !isUnopened(before) ? before.info : undefined;
    this.head = before?.head;
    this.threads = new DirectThreads(base.conversationId, before?.threads ?? noThreads, (seq) =>
      this.messages.rewritten(seq),
    );
  }

  override get changed(): boolean {
    // A block changes only the head.
    return super.changed || this.head !== this.before?.head;
  }

  state(revision: number): DirectState | undefined {
    return this.head && { info: this.info ?? nobody, head: this.head, revision };
  }

  protected apply(operation: DirectOperation): void {
    if (operation.type === 'append') this.append(operation);
    else if (operation.type === 'block') this.block(operation);
    else if (operation.type === 'escalate')
      this.escalate(operation, this.info?.memberDeleted.every(Boolean) ?? true);
    else if (operation.type === 'delete') {
      this.requireDeleter(operation);
      this.delete(operation);
    } else this.change(operation);
  }

  protected senderOf({ sender, opening }: Append): number {
    const info = this.info ?? opening;
    if (!info) throw new ChatError('CONVERSATION_NOT_FOUND');
    return info.memberIds.indexOf(sender.accountId);
  }

  protected write(operation: Append, sender: number): Message {
    const { text, clientMessageId, opening, replyTo, forwardedFrom, files } = operation;
    const { conversationId, now } = this.base;
    const info = this.info ?? opening;
    const head = this.head ?? emptyHead(info?.memberIds.length ?? 0);
    if (head.closed) throw new ChatError('CONVERSATION_CLOSED');
    if (!info || sender < 0) throw new ChatError('CONVERSATION_NOT_FOUND');
    // The sender would not see the replies.
    const readable = readableBy(head, operation.sender.accountId);
    if (isBlocking(readable)) throw new ChatError('PERSON_BLOCKED');
    const quoted = this.quoted(operation);
    if (replyTo > 0 && !isReadable(readable, replyTo)) throw new ChatError('REPLY_NOT_FOUND');
    const { thread, alsoToGroup } = this.threads.place(operation, head, quoted);
    if (!this.info) {
      this.writes.push({
        type: 'put',
        key: tables.info.key(conversationId),
        value: tables.info.encode(info),
      });
    }
    this.info = info;
    const seq = head.seq + 1;
    const record: MessageRecord = {
      sender,
      ordinal: (head.counts[sender] ?? 0) + 1,
      // Message numbers define the order, not clocks. But the displayed times should not go backwards.
      createTime: Math.max(now, head.lastTime),
      clientMessageId,
      text,
      appended: null,
      mentions: [],
      event: '',
      subjects: [],
      ...plainMessage,
      replyTo,
      forwardedFrom,
      files,
      thread,
      alsoToGroup,
      content: operation.content,
    };
    const after = {
      ...head,
      seq,
      lastTime: record.createTime,
      counts: head.counts.map((count, i) => (i === sender ? record.ordinal : count)),
    };
    this.head = this.threads.add(after, record);
    this.put(seq, record);
    return toMessage(conversationId, seq, record, directMembers(info));
  }

  /** Also works before the first message. The conversation then has only a head. */
  private block({ accountId, blocks, resolve }: BlockChange): void {
    this.tell(resolve);
    const head = this.head ?? emptyHead(2);
    const before = readableBy(head, accountId);
    // A closed conversation gets no further messages.
    if (head.closed || isBlocking(before) === blocks) {
      // Write the head anyway: the state known here may be outdated, and then the commit fails and is
      // retried.
      if (this.head) this.head = { ...head };
      return;
    }
    const after = (blocks ? closedAt : openedAt)(before, head.seq + 1);
    this.head = withReadable(head, accountId, after);
  }

  private requireDeleter({ sender }: Delete): void {
    const { info } = this;
    // After the last member has gone, all messages are deleted. Don't write any of them again.
    const gone = info?.memberDeleted.every(Boolean) ?? true;
    const stranger = sender && !info?.memberIds.includes(sender.accountId);
    if (gone || stranger) throw new ChatError('CONVERSATION_NOT_FOUND');
  }

  protected requireDeletable({ sender }: Delete, messages: readonly StoredMessage[]): void {
    if (!sender) return;
    const own = this.info?.memberIds.indexOf(sender.accountId);
    if (messages.some(({ record }) => record.sender !== own)) throw new ChatError('NOT_THE_SENDER');
  }

  protected noteDeleted(messages: readonly StoredMessage[]): void {
    // The counters stay: src/chat/unread/direct-unread-counts.ts subtracts deleted messages.
    for (const message of messages) this.threads.remove(message);
  }

  protected changerOf(operation: MessageOperation): number {
    const { info, head } = this;
    const number = info?.memberIds.indexOf(operation.sender.accountId) ?? -1;
    if (!head || number < 0) throw new ChatError('CONVERSATION_NOT_FOUND');
    if (!isReadable(readableBy(head, operation.sender.accountId), operation.seq))
      throw new ChatError('MESSAGE_NOT_FOUND');
    const takesBack = 'remove' in operation && operation.remove;
    if (head.closed && !takesBack) throw new ChatError('CONVERSATION_CLOSED');
    return number;
  }

  protected editMentions({ sender, seq }: Edit): { mentions: readonly number[] } {
    if (this.head) this.head = withEdited(this.head, sender.accountId, seq);
    return { mentions: [] };
  }

  protected noteLogged(deletions: number): void {
    if (this.head) this.head = { ...this.head, deletions };
  }

  protected setEpoch(epoch: number): void {
    if (this.head) this.head = { ...this.head, epoch };
  }

  protected headWrite(): readonly Write[] {
    if (!this.head) return [];
    const value = tables.head.encode(this.head);
    return [...this.threads.writes, { type: 'put', key: tables.head.key(this.base.conversationId), value }];
  }
}
