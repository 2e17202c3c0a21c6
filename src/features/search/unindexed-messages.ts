import type { ChangeBatch, Entry, Revision } from '../../storage/kv/store.js';
import { decodeMessage } from '../../chat/message-log/message-log.js';
import type { StoredMessage, Stretch } from '../../chat/message-log/message-log.js';
import { tables } from '../../chat/tables/tables.js';

/** A row shares the memory of its batch, so all that the feed brings counts. */
const maxBytes = 16 * 1_024 * 1_024;

/** Consecutive messages. `since`: the feed's bytes before the first one. */
type Run = { readonly from: number; readonly since: number; readonly rows: Entry[] };

/** Keeps new messages from the feed until they are indexed, so that no node has to read them again. */
export class UnindexedMessages {
  /** By conversation, oldest first. */
  private readonly runs = new Map<string, Run>();
  private revision: Revision = 0;
  private bytes = 0;

  /** Undefined: the feed has missed changes. */
  take(batch: ChangeBatch | undefined): void {
    if (!batch) {
      this.runs.clear();
      return;
    }
    const { revision } = batch;
    this.revision = revision;
    for (const change of batch.changes) {
      const { key } = change;
      this.bytes += key.length + (change.type === 'put' ? change.value.length : 0);
      if (!tables.message.has(key)) continue;
      const [id, seq] = tables.message.partsOf(key);
      if (change.type === 'delete') this.runs.delete(id);
      else this.put(id, seq, { key, value: change.value, revision });
    }
    for (const [id, { since }] of this.runs) {
      if (this.bytes - since <= maxBytes) break;
      this.runs.delete(id);
    }
  }

  /** The messages as of this revision or later. Undefined if they have to be read. */
  find({ id, from, to }: Required<Stretch>, atLeast: Revision): readonly StoredMessage[] | undefined {
    const run = this.runs.get(id);
    if (!run || this.revision < atLeast || from < run.from || to > run.from + run.rows.length)
      return undefined;
    if (to === run.from + run.rows.length) this.runs.delete(id);
    try {
      return run.rows.slice(from - run.from, to - run.from).map(decodeMessage);
    } catch {
      // A read leaves out what is damaged.
      return undefined;
    }
  }

  private put(id: string, seq: number, row: Entry): void {
    const run = this.runs.get(id);
    if (run && seq < run.from) return;
    if (run && seq <= run.from + run.rows.length) run.rows[seq - run.from] = row;
    else {
      this.runs.delete(id);
      this.runs.set(id, { from: seq, since: this.bytes, rows: [row] });
    }
  }
}
