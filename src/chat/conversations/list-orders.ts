// The store has no index of a person's conversations by time, because each send would have to write it for every
// member. A node therefore caches the order of long lists. A request reads what the feed shows as changed up to its
// barrier, and then its page: only the order comes from the cache, never what is shown or who may see it.
import { LRUCache } from 'lru-cache';
import { firstWhere } from '../../platform/sorted/first-where.js';
import type { ChangeBatch, Revision, Store } from '../../storage/kv/store.js';
import { isGroupId } from '../context/ids.js';
import type { Accesses } from '../membership/access.js';
import { ListReader, unlisted, type ListQuery, type OwnConversation, type Rank } from './list-reader.js';
import { RecentChanges } from './recent-changes.js';

export const mostCachedRanks = 200_000;

export type ListLimits = {
  /** A list up to this length is read whole for each request. Default: 64. */
  readonly shortList?: number;
  /** Maximum number of ranks in all cached lists. Default: 200,000. */
  readonly cachedRanks?: number;
  /** See `RecentChanges`. */
  readonly segmentSize?: number;
};

export type ListPosition = Pick<Rank, 'id' | 'time'>;

export type ListPage = {
  readonly conversations: readonly OwnConversation[];
  /** Those of `conversations`, in the same order. */
  readonly ranks: readonly Rank[];
  /** The end of the page. Undefined if nothing follows. */
  readonly next: ListPosition | undefined;
  readonly moreArchived: boolean;
};

/** Sorted ranks, each as of `revision` or later. Requests share it, so it is never changed. */
type Order = { readonly revision: Revision; readonly ranks: readonly Rank[] };

export class ListOrders {
  private readonly orders: LRUCache<string, Order>;
  private readonly changes: RecentChanges;
  private readonly shortList: number;

  constructor(
    private readonly store: Store,
    private readonly accesses: Accesses,
    { shortList = 64, cachedRanks = mostCachedRanks, segmentSize }: ListLimits = {},
  ) {
    this.orders = new LRUCache({ maxSize: cachedRanks, sizeCalculation: ({ ranks }) => ranks.length });
    this.changes = new RecentChanges(segmentSize);
    this.shortList = shortList;
  }

  /** Undefined: the feed has missed commits. */
  take(batch: ChangeBatch | undefined): void {
    if (!batch) this.orders.clear();
    this.changes.take(batch);
  }

  async page(query: ListQuery, after: ListPosition | undefined, size: number): Promise<ListPage> {
    const { accountId, kinds, pinnedFirst } = query;
    const name = [
      accountId,
      kinds.includes('direct'),
      kinds.includes('group'),
      pinnedFirst,
      query.onlyGroup !== undefined,
    ].join();
    const reader = new ListReader(this.store, this.accesses, query);
    const cached = this.orders.get(name);
    let order = (cached && (await this.refresh(cached, reader))) ?? (await this.build(reader));
    // Loading can move a conversation or remove it, which brings others into the page. None is loaded twice.
    for (;;) {
      const { page, following } = select(order.ranks, after, size);
      const missing = [...page, ...following].map(({ id }) => id).filter((id) => !reader.loaded.has(id));
      if (missing.length > 0) {
        order = { ...order, ranks: merge(order.ranks, await reader.load(missing)) };
        continue;
      }
      if (order.ranks.length > this.shortList && reader.isExact) this.orders.set(name, order);
      else this.orders.delete(name);
      return {
        conversations: page.flatMap(({ id }) => reader.loaded.get(id) ?? []),
        ranks: page.filter(({ id }) => reader.loaded.get(id)),
        next: following.length > 0 ? page.at(-1) : undefined,
        moreArchived: following.some(({ archived }) => archived),
      };
    }
  }

  private async build(reader: ListReader): Promise<Order> {
    const { revision, ids } = await reader.scan();
    const ranks = await (ids.length > this.shortList ? reader.rankByHeads(ids) : reader.load(ids));
    return { revision, ranks: ranks.sort(compare) };
  }

  /** Undefined if the changes are unknown, or so many that `build` is cheaper. */
  private async refresh({ revision: since, ranks }: Order, reader: ListReader): Promise<Order | undefined> {
    const { accountId, kinds } = reader.query;
    const { revision } = await this.store.read([]);
    const changed = await this.changes.between(since, revision, accountId, ranks);
    const ids = changed?.filter((id) => kinds.includes(isGroupId(id) ? 'group' : 'direct'));
    if (!ids || ids.length > ranks.length / 2) return undefined;
    return { revision, ranks: merge(ranks, await reader.load(ids)) };
  }
}

function compare(a: ListPosition, b: ListPosition): number {
  if (a.time !== b.time) return a.time > b.time ? -1 : 1;
  return a.id < b.id ? -1 : a.id > b.id ? 1 : 0;
}

/** The index of the first rank after a position. */
function indexAfter(ranks: readonly Rank[], position: ListPosition): number {
  return firstWhere(ranks, (rank) => compare(rank, position) > 0);
}

/** `following`: the first conversation after the page and the first archived one, as far as they exist. */
function select(
  ranks: readonly Rank[],
  after: ListPosition | undefined,
  size: number,
): { readonly page: Rank[]; readonly following: Rank[] } {
  const start = after ? indexAfter(ranks, after) : 0;
  const page = ranks.slice(start, start + size + 1).filter(({ time }) => time !== unlisted);
  const following = page.splice(size);
  const archived = ranks.find((rank, i) => rank.archived && i >= start + size);
  if (archived && archived !== following[0]) following.push(archived);
  return { page, following };
}

function merge(ranks: readonly Rank[], newer: readonly Rank[]): readonly Rank[] {
  const moved = newer.filter((rank) => {
    const old = ranks[indexAfter(ranks, rank) - 1];
    return !old || compare(old, rank) !== 0 || old.archived !== rank.archived;
  });
  if (moved.length === 0) return ranks;
  const ids = new Set(moved.map(({ id }) => id));
  return moved.concat(ranks.filter(({ id }) => !ids.has(id))).sort(compare);
}
