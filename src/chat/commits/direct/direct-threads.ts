import type { Key, Store, Write } from '../../../storage/kv/store.js';
import { readableBy } from '../../membership/direct-heads.js';
import type { StoredMessage } from '../../message-log/message-log.js';
import type { HeadRecord } from '../../tables/tables.js';
import type { MessageRecord } from '../../tables/message-record.js';
import type { Append, LogOperation } from '../messages/message-operations.js';
import type { ReferencedMessages } from '../messages/referenced-messages.js';
import { readThreadBase, type ThreadBase, type ThreadNeed } from '../threads/thread-base.js';
import { ThreadCommitBuilder, type Place, type ThreadWrites } from '../threads/thread-commit-builder.js';

/** The threads that an operation may change. None for an ordinary message. */
export function threadNeeds(
  operation: LogOperation,
  { messages }: ReferencedMessages,
): readonly ThreadNeed[] {
  const isReply = (seq: number) => (messages.get(seq)?.record.thread ?? 0) > 0;
  if (operation.type === 'delete')
    return operation.seqs.filter(isReply).map((seq) => ({ seq, leaves: true }));
  if (operation.type !== 'append') return [];
  const { thread, replyTo, sender } = operation;
  return thread > 0 || isReply(replyTo) ? [{ seq: thread || replyTo, by: sender.accountId }] : [];
}

/** As `readThreadBase`, for a direct conversation with this head. */
export async function readDirectThreads(
  store: Pick<Store, 'read'>,
  id: string,
  { head, revision }: { readonly head: HeadRecord; readonly revision: number },
  needs: readonly ThreadNeed[],
  known: ReadonlyMap<number, StoredMessage>,
): Promise<ThreadBase> {
  const members = new Map(needs.map(({ by = '' }) => [by, { readable: readableBy(head, by) }]));
  return readThreadBase(store, id, { revision, members }, needs, known);
}

/**
 * Collects the rows of threads for one commit to a direct conversation. They are those of a group without the followers,
 * because both people follow every thread.
 */
export class DirectThreads implements ThreadWrites {
  private readonly builder: ThreadCommitBuilder;
  /** Writes by key. Several operations may change the same row, but each is written once. */
  private readonly rows = new Map<string, Write>();
  private last = { turn: 0, seq: 0, time: 0 };

  constructor(
    id: string,
    base: ThreadBase,
    readonly changedMessage: ThreadWrites['changedMessage'] = () => undefined,
  ) {
    this.builder = new ThreadCommitBuilder(id, this, base);
  }

  get writes(): readonly Write[] {
    return [...this.rows.values()];
  }

  /** Where a new message goes. Changes nothing. Throws if its sender can't reply there. */
  place(operation: Append, head: HeadRecord, quoted: StoredMessage | undefined): Place {
    return this.builder.place(
      operation,
      { readable: readableBy(head, operation.sender.accountId) },
      quoted,
      false,
    );
  }

  /** Notes the new message that ends the log of `head`. Returns the head after that. */
  add(head: HeadRecord, record: MessageRecord): HeadRecord {
    if (record.thread === 0) return head;
    this.last = { turn: head.threadTurn, seq: head.seq, time: head.lastTime };
    this.builder.add(head.seq, record, { addsFollowers: false });
    return { ...head, threadTurn: this.last.turn };
  }

  /** Notes that a message was deleted for both. */
  remove({ seq, record }: StoredMessage): void {
    this.builder.remove(seq, record);
  }

  nextTurn() {
    this.last = { ...this.last, turn: this.last.turn + 1 };
    return this.last;
  }

  putRow(key: Key, value: Uint8Array): void {
    this.rows.set(Buffer.from(key).toString('latin1'), { type: 'put', key, value });
  }

  deleteRow(key: Key): void {
    this.rows.set(Buffer.from(key).toString('latin1'), { type: 'delete', key });
  }
}
