import type { Key, Store } from '../../../storage/kv/store.js';
import type { Message } from '../../context/types.js';
import type { StoredMessage } from '../../message-log/message-log.js';
import type { CommitBase, LogCommitBuilder, LogState } from './log-commit-builder.js';
import type { Append } from './message-operations.js';
import type { ReferencedMessages } from './referenced-messages.js';

/**
 * What a writer needs to know about one kind of conversation. `State`: what it remembers about a
 * conversation.
 */
export interface LogKind<
  State extends LogState,
  Operation extends { readonly reject: (error: unknown) => void },
> {
  /** Key of the conversation's head. Every commit checks its revision. */
  readonly headKey: Key;
  /** Reads the state from the store. `before`: the last known state, from which caches can be reused. */
  read(store: Pick<Store, 'read'>, before: State | undefined): Promise<State | undefined>;
  /**
   * Reads further data that the operations need. Every change to this data also changes the head, so the data
   * is valid if the commit succeeds. Rejects operations that can't be done and returns the others. `unsure`:
   * an earlier attempt may have applied them.
   */
  prepare(
    state: State | undefined,
    operations: readonly Operation[],
    named: ReferencedMessages,
    unsure: boolean,
  ): Promise<readonly Operation[]>;
  draft(state: State | undefined, base: CommitBase): LogCommitBuilder<Operation, State>;
  /** The number of a sender; -1 if it is not a member. */
  senderOf(state: State, sender: Append['sender']): Promise<number>;
  toMessage(state: State, stored: StoredMessage): Promise<Message>;
  /**
   * Whether the outcome of operations that change nothing must be based on a fresh read, not on the
   * remembered state.
   */
  answersByCurrentState(state: State | undefined): boolean;
  /** Approximate number of writes and bytes that an operation adds to a commit. */
  weigh(operation: Operation): { readonly operations: number; readonly bytes: number };
  /** Whether the operation may use a full store's whole reserve. */
  frees(operation: Operation): boolean;
}
