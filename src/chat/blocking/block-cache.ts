import type { Store } from '../../storage/kv/store.js';
import { LoadingCache } from '../concurrency/loading-cache.js';
import { read } from '../store-access/read-rows.js';
import { tables } from '../tables/tables.js';
import { readBlocked, type Blocked } from './ignored-senders.js';

const most = 50_000;
const nobody: Blocked = new Set();

/**
 * Caches whom people block, for questions that are asked too often to read the answer each time. The feed
 * removes what has changed, within milliseconds on a node that is connected to the others.
 */
export class BlockCache {
  private readonly known = new LoadingCache<Blocked>(most, async (ids) => this.read(ids));

  constructor(private readonly store: Pick<Store, 'read'>) {}

  /** Whether it is known, without a read, that an account blocks nobody. */
  blocksNobody(accountId: string): boolean {
    return this.known.peek(accountId)?.size === 0;
  }

  /** The people whom an account blocks. */
  async by(accountId: string): Promise<Blocked> {
    return (await this.known.all([accountId])).get(accountId) ?? nobody;
  }

  /** Those of these people who block an account. */
  async blocking(accountId: string, people: readonly string[]): Promise<ReadonlySet<string>> {
    const found = await this.known.all(people);
    return new Set(people.filter((id) => found.get(id)?.has(accountId)));
  }

  forget(accountId: string): void {
    this.known.forget(accountId);
  }

  clear(): void {
    this.known.clear();
  }

  private async read(ids: readonly string[]): Promise<ReadonlyMap<string, Blocked>> {
    // Most people have never blocked anybody, and have no such record.
    const counts = await read(
      this.store,
      ids.map((id) => tables.blocking.at(id)),
    );
    const found = new Map<string, Blocked>();
    for (const [i, id] of ids.entries())
      found.set(id, counts[i] ? await readBlocked(this.store, id) : nobody);
    return found;
  }
}
