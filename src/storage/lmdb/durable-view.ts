import type { Transaction } from 'lmdb';
import type { Entry, KeyRange, ReadRequest, Revision } from '../kv/store.js';
import type { StoredView } from './batch.js';
import { readChecksum, readRevision, type LmdbFiles } from './lmdb-files.js';
import { readFrom, countFrom, storedValue } from './lmdb-read.js';

/**
 * The durable state of the database. LMDB shows a transaction before its fdatasync returns, so this view
 * stays at the last transaction that is on the disk.
 */
export class DurableView implements StoredView {
  private snapshot: Transaction;
  revision: Revision;
  /** False if the database may contain newer data. Commits must not be decided with this view then. */
  current = true;

  /** `sum`: the checksum of the entries, if it is known. */
  constructor(
    private readonly files: LmdbFiles,
    public sum: number | undefined,
  ) {
    this.snapshot = files.root.useReadTransaction();
    this.revision = readRevision(files);
  }

  get(key: Buffer): Buffer | undefined {
    return storedValue(this.files.data, key, this.snapshot);
  }

  keys(range: { readonly start: Buffer; readonly end: Buffer }): Iterable<Buffer> {
    return this.files.data.getKeys({ ...range, transaction: this.snapshot });
  }

  answer(request: ReadRequest): Entry[] {
    return readFrom(this.files.data, request, this.snapshot);
  }

  count(range: KeyRange): number {
    return countFrom(this.files.data, range, this.snapshot);
  }

  /**
   * Moves the view to the latest state. Only call this while no transaction is running, since everything in
   * the database is durable then.
   */
  renew(): void {
    this.files.root.resetReadTxn();
    const snapshot = this.files.root.useReadTransaction();
    this.snapshot.done();
    this.snapshot = snapshot;
    this.revision = readRevision(this.files);
    const checksum = readChecksum(this.files);
    // Until this version's first commit, the stored checksum may be missing or outdated.
    if (checksum?.revision === this.revision) this.sum = checksum.sum;
    this.current = true;
  }

  /**
   * After LMDB has failed to write a meta page, it refuses all transactions, and lmdb never completes a
   * write. A new reader that does not share the old snapshot detects this, and throws.
   */
  beginAnew(): void {
    this.snapshot.done();
    this.files.root.resetReadTxn();
    this.snapshot = this.files.root.useReadTransaction();
  }

  close(): void {
    this.snapshot.done();
  }
}
