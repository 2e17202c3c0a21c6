import { putMessage, readMessages } from '../../chat/message-log/message-log.js';
import { tables } from '../../chat/tables/tables.js';
import { allTables } from '../../features/features.js';
import { adminTables } from '../../features/workspace/admin/tables.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Check, Entry, Key, Store, Write, NewEntry } from '../../storage/kv/store.js';
import { withRetries, type Wait } from './retry.js';
import { TransferError } from './transfer-error.js';

/** Maximum number of attempts for a commit that fails a check or has an unknown outcome. */
const attempts = 20;
/** Milliseconds to wait after an unknown outcome before reading what was stored. */
const unknownDelay = 100;
/** Number of messages whose texts one commit deletes. */
const deletedTogether = 200;

/**
 * Writes that can be repeated at any time, by this run or another one that imports the same file. Existing
 * values are compared and never overwritten. So a commit with an unknown outcome does no harm, even if it is
 * applied late.
 */
export class IdempotentWriter {
  constructor(
    private readonly store: Store,
    private readonly wait: Wait,
  ) {}

  /**
   * Creates entries in one partition, in as many commits as the limits require. Throws CONFLICT if a key has
   * another value.
   */
  async create(entries: readonly NewEntry[]): Promise<void> {
    let missing = entries;
    for (let i = 0; i < attempts; i += 1) {
      const checks = missing.map(({ key }) => ({ key, revision: null }));
      const done = await this.commit(
        checks,
        missing.map((entry) => ({ type: 'put', ...entry })),
      );
      if (done) return;
      missing = await this.missing(missing);
      if (missing.length === 0) return;
    }
    throw new StoreError('UNKNOWN_OUTCOME', 'could not confirm that the database accepted a write');
  }

  /** Deletes entries in one partition, if they exist, in as many commits as the limits require. */
  async remove(entries: readonly NewEntry[]): Promise<void> {
    const writes = entries.map(({ key }) => ({ type: 'delete' as const, key }));
    for (let i = 0; i < attempts; i += 1) if (await this.commit([], writes)) return;
    throw new StoreError('UNKNOWN_OUTCOME', 'could not confirm that the database removed an entry');
  }

  /** Deletes an entry unless it has changed since it was read. */
  async discard({ key, revision }: Entry): Promise<void> {
    for (let i = 0; i < attempts; i += 1) {
      if (await this.commit([{ key, revision }], [{ type: 'delete', key }])) return;
      if ((await this.read([key]))[0]?.[0]?.revision !== revision) return;
    }
    throw new StoreError('UNKNOWN_OUTCOME', 'could not confirm that the database removed an entry');
  }

  /** Deletes the texts of messages. */
  async deleteTexts(conversationId: string, seqs: readonly number[]): Promise<void> {
    for (let at = 0; at < seqs.length; at += deletedTogether) {
      await this.deleteSome(conversationId, seqs.slice(at, at + deletedTogether));
    }
  }

  private async deleteSome(id: string, seqs: readonly number[]): Promise<void> {
    const wanted = seqs.map((from) => ({ id, from }));
    for (let i = 0; i < attempts; i += 1) {
      const checks: Check[] = [];
      const writes: Write[] = [];
      const { messages } = await withRetries(this.wait, () => readMessages(this.store, wanted));
      for (const [message] of messages) {
        if (!message) throw conflict();
        const { seq, record, revision } = message;
        if (record.text === null) continue;
        const put = putMessage(id, seq, { ...record, text: null, appended: 0 });
        checks.push({ key: put.key, revision });
        writes.push({ ...put, erase: true });
      }
      if (writes.length === 0 || (await this.commit(checks, writes))) return;
    }
    throw new StoreError('UNKNOWN_OUTCOME', "could not confirm that the database deleted a message's text");
  }

  private async missing(entries: readonly NewEntry[]): Promise<readonly NewEntry[]> {
    const found = await this.read(entries.map(({ key }) => key));
    const missing: NewEntry[] = [];
    for (const [i, entry] of entries.entries()) {
      const there = found[i]?.[0];
      if (!there) missing.push(entry);
      else if (!hasSameRecord(there, entry)) {
        // A new service has settings before it has data, so that nobody signs up. Those of the file replace them.
        const settings = [tables.settings.key(), adminTables.setup.key()];
        if (settings.every((key) => Buffer.compare(entry.key, key) !== 0)) throw conflict();
        await this.discard(there);
        missing.push(entry);
      }
    }
    return missing;
  }

  private async read(wanted: readonly Key[]) {
    return (await withRetries(this.wait, () => this.store.read(wanted.map((key) => ({ key }))))).results;
  }

  /** False if a check failed or the outcome is unknown. */
  private async commit(checks: readonly Check[], writes: readonly Write[]): Promise<boolean> {
    try {
      return (await withRetries(this.wait, () => this.store.commit({ checks, writes }))).ok;
    } catch (error) {
      if (!(error instanceof StoreError) || error.code !== 'UNKNOWN_OUTCOME') throw error;
      await this.wait(unknownDelay);
      return false;
    }
  }
}

/** The run that was interrupted may have been of a release that writes another version of the record. */
function hasSameRecord(stored: Entry, { key, value }: NewEntry): boolean {
  if (Buffer.compare(stored.value, value) === 0) return true;
  const table = allTables.find((one) => one.has(key));
  const encoded = (bytes: Uint8Array): Uint8Array => table?.encode(table.decode(bytes)) ?? bytes;
  try {
    return Buffer.compare(encoded(stored.value), encoded(value)) === 0;
  } catch {
    return false;
  }
}

function conflict(): TransferError {
  return new TransferError(
    'CONFLICT',
    'something else wrote to the database during the import. Start over with an empty server.',
  );
}
