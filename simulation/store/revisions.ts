import { asBuffer } from '../../src/platform/as-buffer.js';
import { limits } from '../../src/storage/kv/limits.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import type {
  ChangeBatch,
  Commit,
  CommitResult,
  Entry,
  Key,
  KeyRange,
  ReadRequest,
  Snapshot,
  Store,
} from '../../src/storage/kv/store.js';
import { decideBatch, type StoredView } from '../../src/storage/lmdb/batch.js';

/** `stored` and `entry`: undefined for a deletion. */
type Version = {
  readonly revision: number;
  readonly stored: Buffer | undefined;
  readonly entry: Entry | undefined;
  readonly before: Version | undefined;
};

/** The data of all nodes, at every revision. */
export class Revisions implements StoredView {
  /** `log[n]` follows revision n. */
  readonly log: { readonly batch: ChangeBatch; readonly time: number }[] = [];
  /** Each is called once, at the next commit. */
  readonly waiting: (() => void)[] = [];
  /** The share of the reserve that is used. From 0 on, the store is full. */
  reserveUsed = -1;
  private readonly rows = new Map<string, Version>();
  /** Sorted. */
  private readonly names: string[] = [];

  get revision(): number {
    return this.log.length;
  }

  get(key: Key): Buffer | undefined {
    return this.rows.get(nameOf(key))?.stored;
  }

  keys(range: KeyRange, revision = this.revision): Buffer[] {
    return this.entries({ ...range, limit: Infinity }, revision).map(({ key }) => asBuffer(key));
  }

  read(requests: readonly ReadRequest[], revision: number): Snapshot {
    return { revision, results: requests.map((request) => this.entries(request, revision)) };
  }

  entries(request: ReadRequest, revision = this.revision): Entry[] {
    if ('key' in request) {
      const entry = this.entryOf(nameOf(request.key), revision);
      return entry ? [entry] : [];
    }
    const { start, end, reverse, limit = limits.readEntries } = request;
    const names = this.names.slice(this.indexOf(nameOf(start)), this.indexOf(nameOf(end)));
    const found: Entry[] = [];
    for (const name of reverse ? names.reverse() : names) {
      const entry = this.entryOf(name, revision);
      if (entry && found.push(entry) === limit) break;
    }
    return found;
  }

  commit(commit: Commit): CommitResult {
    const {
      batches: [batch],
      writes,
      revision,
    } = decideBatch(this, this.revision, [commit]);
    if (!batch) return { ok: false, revision };
    for (const { key, value: stored } of writes) {
      const name = nameOf(key);
      const before = this.rows.get(name);
      if (!before) this.names.splice(this.indexOf(name), 0, name);
      const entry = stored && { key: Buffer.from(key), value: stored.subarray(8), revision };
      this.rows.set(name, { revision, stored, entry, before });
    }
    this.log.push({ batch, time: performance.now() });
    for (const wake of this.waiting.splice(0)) wake();
    return { ok: true, revision };
  }

  /** A store that stands still. */
  frozen(revision = this.revision): Store {
    const refuse = (): never => {
      throw new StoreError('UNAVAILABLE', 'the store is frozen');
    };
    return {
      read: (requests) => Promise.resolve(this.read(requests, revision)),
      count: (range) => Promise.resolve(this.keys(range, revision).length),
      commit: refuse,
      changes: refuse,
      close: refuse,
    };
  }

  private entryOf(name: string, revision: number): Entry | undefined {
    let row = this.rows.get(name);
    while (row && row.revision > revision) row = row.before;
    return row?.entry;
  }

  /** Where the name is, or would be. */
  private indexOf(name: string): number {
    let [low, high] = [0, this.names.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.names[middle] ?? '') < name) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

function nameOf(key: Key): string {
  return asBuffer(key).toString('latin1');
}
