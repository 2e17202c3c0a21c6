import type { ChangeBatch, Revision } from '../../../storage/kv/store.js';
import type { StoredMessage, Stretch } from '../../../chat/message-log/message-log.js';
import { tables } from '../../../chat/tables/tables.js';

/** Enough for about 40,000 ordinary messages. */
const maxBytes = 8 * 1_024 * 1_024;
/** Memory that a row and a run need besides the records. */
const rowBytes = 32;
const runBytes = 256;

/** Consecutive messages. Their records are copied into strings, because a row would keep its whole batch in memory. */
type Run = { from: number; readonly rows: string[] };

export type NumberedRecord = Pick<StoredMessage, 'seq' | 'record'>;

/** Keeps new messages from the feed until they are indexed, so that no node has to read them again. */
export class UnindexedMessages {
  /** By conversation, oldest first. */
  private readonly runs = new Map<string, Run>();
  private revision: Revision = 0;
  private bytes = 0;
  private waiter: { readonly revision: Revision; readonly resolve: () => void } | undefined;

  /** Returns the number of messages that were written. Undefined: the feed has missed changes. */
  take(batch: ChangeBatch | undefined): number {
    if (!batch) {
      this.runs.clear();
      this.bytes = 0;
      return 0;
    }
    let written = 0;
    for (const change of batch.changes) {
      if (!tables.message.has(change.key)) continue;
      const [id, seq] = tables.message.partsOf(change.key);
      if (change.type === 'put') written += 1;
      const run = this.runs.get(id);
      // For example, older messages have moved into a pack.
      if (run && seq < run.from) continue;
      if (change.type === 'put') this.put(id, seq, change.value);
      else this.forget(id);
    }
    if (this.bytes > maxBytes) this.shrink();
    this.revision = batch.revision;
    if (this.waiter && this.waiter.revision <= this.revision) this.waiter.resolve();
    return written;
  }

  has(id: string, seq: number): boolean {
    const run = this.runs.get(id);
    return run !== undefined && seq >= run.from && seq < run.from + run.rows.length;
  }

  /** Waits until the feed has brought a revision, for at most `patience` milliseconds. For one caller at a time. */
  async reach(revision: Revision, patience: number): Promise<void> {
    if (this.revision >= revision) return;
    let timer: NodeJS.Timeout | undefined;
    await new Promise<void>((resolve) => {
      this.waiter = { revision, resolve };
      timer = setTimeout(resolve, patience);
    });
    clearTimeout(timer);
    this.waiter = undefined;
  }

  /** The messages as of this revision or later. Undefined if they have to be read. */
  find({ id, from, to }: Required<Stretch>, atLeast: Revision): readonly NumberedRecord[] | undefined {
    const run = this.runs.get(id);
    if (!run || this.revision < atLeast || from < run.from || to > run.from + run.rows.length)
      return undefined;
    try {
      return run.rows
        .slice(from - run.from, to - run.from)
        .map((row, i) => ({ seq: from + i, record: tables.message.decode(Buffer.from(row, 'latin1')) }));
    } catch {
      // A read leaves out what is damaged.
      return undefined;
    }
  }

  /** Drops the messages of a conversation up to a number. Default: all. */
  forget(id: string, last = Infinity): void {
    const run = this.runs.get(id);
    if (!run || last < run.from) return;
    for (const row of run.rows.splice(0, last - run.from + 1)) this.bytes -= rowBytes + row.length;
    run.from = last + 1;
    if (run.rows.length > 0) return;
    this.runs.delete(id);
    this.bytes -= runBytes;
  }

  private put(id: string, seq: number, value: Uint8Array): void {
    let run = this.runs.get(id);
    if (!run || seq > run.from + run.rows.length) {
      this.forget(id);
      run = { from: seq, rows: [] };
      this.runs.set(id, run);
      this.bytes += runBytes;
    }
    const replaced = run.rows[seq - run.from];
    this.bytes += value.length + (replaced === undefined ? rowBytes : -replaced.length);
    run.rows[seq - run.from] = Buffer.from(value.buffer, value.byteOffset, value.length).toString('latin1');
  }

  private shrink(): void {
    for (const id of this.runs.keys()) {
      if (this.bytes <= maxBytes) return;
      this.forget(id);
    }
  }
}
