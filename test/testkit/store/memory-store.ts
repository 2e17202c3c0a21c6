import { setImmediate } from 'node:timers/promises';
import { asBuffer } from '../../../src/platform/as-buffer.js';
import { ChangeRing } from '../../../src/storage/kv/change-ring.js';
import { limits } from '../../../src/storage/kv/limits.js';
import { StoreError } from '../../../src/storage/kv/store-error.js';
import type {
  RequestOptions,
  Commit,
  Entry,
  KeyRange,
  ReadRequest,
  Store,
} from '../../../src/storage/kv/store.js';
import { validateCommit, validateRange, validateRead } from '../../../src/storage/kv/validate.js';
import { decideBatch, revisionOf, withRevision, type StoredView } from '../../../src/storage/lmdb/batch.js';
import { storeOver } from './store-over.js';

/** What a store in memory holds; it outlives the store. */
export class Memory implements StoredView {
  revision = 0;
  private readonly values = new Map<string, Buffer>();
  /** The keys, in order. */
  private readonly names: string[] = [];

  get(key: Uint8Array): Buffer | undefined {
    return this.values.get(nameOf(key));
  }

  keys({ start, end }: KeyRange): Buffer[] {
    return this.names.slice(this.at(nameOf(start)), this.at(nameOf(end))).map(toKey);
  }

  count({ start, end }: KeyRange): number {
    return Math.max(0, this.at(nameOf(end)) - this.at(nameOf(start)));
  }

  answer(request: ReadRequest): Entry[] {
    if ('key' in request) return this.entries([nameOf(request.key)]);
    const { start, end, limit = limits.readEntries, reverse = false } = request;
    const [from, to] = [this.at(nameOf(start)), this.at(nameOf(end))];
    if (reverse) return this.entries(this.names.slice(Math.max(from, to - limit), to).reverse());
    return this.entries(this.names.slice(from, Math.min(to, from + limit)));
  }

  put(key: Uint8Array, value: Buffer | undefined): void {
    const name = nameOf(key);
    const known = this.values.has(name);
    if (value) this.values.set(name, value);
    else this.values.delete(name);
    if (value && !known) this.names.splice(this.at(name), 0, name);
    if (!value && known) this.names.splice(this.at(name), 1);
  }

  private entries(names: readonly string[]): Entry[] {
    return names.flatMap((name) => {
      const stored = this.values.get(name);
      return stored ? [{ key: toKey(name), value: stored.subarray(8), revision: revisionOf(stored) }] : [];
    });
  }

  /** Where a key is, or would be. */
  private at(name: string): number {
    let low = 0;
    let high = this.names.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.names[middle] ?? '') < name) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/** A store without a disk, for tests that need many. */
export class MemoryStore implements Store {
  private readonly ring: ChangeRing;
  private closed = false;

  constructor(private readonly memory = new Memory()) {
    this.ring = new ChangeRing(memory.revision, 32 * 1_024 * 1_024);
  }

  async read(requests: readonly ReadRequest[], options: RequestOptions = {}) {
    this.requireOpen(options);
    validateRead(requests);
    const { memory } = this;
    return Promise.resolve({
      revision: memory.revision,
      results: requests.map((request) => memory.answer(request)),
    });
  }

  async count(range: KeyRange, options: RequestOptions = {}): Promise<number> {
    this.requireOpen(options);
    validateRange(range);
    return Promise.resolve(this.memory.count(range));
  }

  async commit(commit: Commit, options: RequestOptions = {}) {
    this.requireOpen(options);
    validateCommit(commit);
    const { memory } = this;
    const { results, batches, writes, revision } = decideBatch(memory, memory.revision, [commit]);
    for (const { key, value } of writes) memory.put(key, value);
    memory.revision = revision;
    for (const batch of batches) this.ring.push(batch);
    return Promise.resolve(results[0] ?? { ok: false as const });
  }

  async *changes(after: number, options: RequestOptions = {}) {
    this.requireOpen({});
    yield* this.ring.read(after, options.signal);
  }

  async close(): Promise<void> {
    this.closed = true;
    this.ring.close();
    return Promise.resolve();
  }

  private requireOpen({ signal }: RequestOptions): void {
    if (this.closed) throw new StoreError('CLOSED', 'the store is closed');
    if (signal?.aborted) throw new StoreError('UNAVAILABLE', 'the call was given up before it began');
  }
}

/** The same store, but what may be out of date is: an answer for `atLeast` lacks what was committed since then. */
export function outOfDate(store: Store): Store {
  const old = new Memory();
  return storeOver(store, {
    async read(requests, options) {
      const atLeast = options?.atLeast;
      if (atLeast === undefined) return store.read(requests, options);
      if (old.revision < atLeast) {
        for await (const { revision, changes } of store.changes(old.revision)) {
          for (const change of changes)
            old.put(change.key, change.type === 'put' ? withRevision(revision, change.value) : undefined);
          old.revision = revision;
          if (revision >= atLeast) break;
        }
      }
      return { revision: old.revision, results: requests.map((request) => old.answer(request)) };
    },
  });
}

/** The same store, but every answer takes a time of its own, as over a network. `random`: from 0 to 1. */
export function unevenly(store: Store, random: () => number): Store {
  const pause = async () => {
    for (let turns = Math.floor(random() ** 3 * 8); turns > 0; turns -= 1) await setImmediate();
  };
  return {
    async read(requests, options) {
      await pause();
      const snapshot = await store.read(requests, options);
      await pause();
      return snapshot;
    },
    async commit(commit, options) {
      await pause();
      const result = await store.commit(commit, options);
      await pause();
      return result;
    },
    async count(range, options) {
      await pause();
      return store.count(range, options);
    },
    async *changes(after, options) {
      for await (const batch of store.changes(after, options)) {
        await pause();
        yield batch;
      }
    },
    close: () => Promise.resolve(),
  };
}

function nameOf(key: Uint8Array): string {
  return asBuffer(key).toString('latin1');
}

function toKey(name: string): Buffer {
  return Buffer.from(name, 'latin1');
}
