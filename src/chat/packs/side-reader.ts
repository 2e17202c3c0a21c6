import { keyAfter } from '../../storage/kv/key-codec.js';
import { limits } from '../../storage/kv/limits.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type {
  Entry,
  Key,
  ReadOptions,
  ReadRange,
  ReadRequest,
  Snapshot,
  Store,
} from '../../storage/kv/store.js';
import type { PackFiles } from './pack-files.js';
import { decodeMark, reachesPacks, readMark, type Mark } from './pack-mark.js';
import { packTables } from './pack-tables.js';
import { sortRows, type SideRow } from './side-block.js';
import { keyRangeOf, sideKey, sideRange, sideRangeOf, suffixOf, type SideRange } from './side-keys.js';
import { SideCache, SideView, StaleSnapshot } from './side-view.js';
import { isTombstone } from './tombstones.js';

/** How often a read begins again, because a pack was written meanwhile or tombstones have used up its limit. */
const attempts = 30;
/** Number of rows in a part of a range. Some more may appear before the part is read. */
const partRows = 900;

/** A request for side rows. `at`: its index. `parts`: what the store is asked for, in the order of reading. */
type Wanted = {
  readonly at: number;
  readonly request: ReadRequest;
  readonly range: SideRange;
  parts: readonly ReadRequest[];
};

/**
 * Adds packed side rows to reads, and removes tombstones. It reads the conversation's mark in the same snapshot, which is
 * all that a request above the watermark costs.
 */
export class SideReader implements Pick<Store, 'read'> {
  private readonly cache: SideCache;

  constructor(
    private readonly store: Pick<Store, 'read'>,
    files: Pick<PackFiles, 'blockBytes'>,
    private readonly onMark?: (id: string, mark: Mark) => void,
  ) {
    this.cache = new SideCache(files);
  }

  read(requests: readonly ReadRequest[], options?: ReadOptions): Promise<Snapshot> {
    const wanted: Wanted[] = [];
    requests.forEach((request, at) => {
      const range = sideRangeOf(request);
      if (range) wanted.push({ at, request, range, parts: [request] });
    });
    if (wanted.length === 0) return this.store.read(requests, options);
    return untilFresh(options, async (fresh) => this.attempt(requests, wanted, fresh));
  }

  /** `counter`: the store without packed rows. */
  async count(range: SideRange, counter: Pick<Store, 'count'>, options?: ReadOptions): Promise<number> {
    const { id, kind } = range;
    const all = keyRangeOf(range);
    return untilFresh(options, async (fresh) => {
      const { revision, results } = await this.store.read([all, { key: packTables.mark.key(id) }], fresh);
      const [mark, near] = [decodeMark(results[1]?.[0]), { ...options, atLeast: revision }];
      const isRestRecent = (key: Key) =>
        !reachesPacks(sideRange(id, kind, suffixOf(kind, key), range.end), mark?.record);
      const stored = [...(results[0] ?? [])];
      let count = 0;
      for (let last = stored[limits.readEntries - 1]; last;) {
        const rest = { start: keyAfter(last.key), end: all.end };
        if (isRestRecent(last.key)) {
          count = await counter.count(rest, near);
          break;
        }
        const [page = []] = (await this.store.read([rest], near)).results;
        stored.push(...page);
        last = page[limits.readEntries - 1];
      }
      // Under an unchanged mark, a row that has left the store between the reads is counted in its pack.
      const after = stored.length < limits.readEntries ? mark : await readMark(this.store, id, near);
      if (after?.revision !== mark?.revision) throw new StaleSnapshot(after?.revision ?? revision);
      count += stored.filter(isLive).length;
      if (!mark || !reachesPacks(range, mark.record)) return count;
      return (
        count +
        (await new SideView(this.store, this.cache, id, mark, near).count(range, asRows(range, stored)))
      );
    });
  }

  private async attempt(
    requests: readonly ReadRequest[],
    wanted: readonly Wanted[],
    options: ReadOptions | undefined,
  ): Promise<Snapshot> {
    const all = [...requests];
    const places = wanted.map(({ at, parts }) =>
      parts.map((part, i) => {
        const place = i === 0 ? at : all.length;
        all[place] = part;
        return place;
      }),
    );
    const ids = [...new Set(wanted.map(({ range }) => range.id))];
    const marks = ids.map((id) => ({ key: packTables.mark.key(id) }));
    const { revision, results: found } = await this.readMany([...all, ...marks], requests.length, options);
    const near = { ...options, atLeast: revision };
    const views = new Map<string, SideView>();
    ids.forEach((id, i) => {
      const mark = decodeMark(found[all.length + i]?.[0]);
      if (!mark) return;
      this.onMark?.(id, mark);
      views.set(id, new SideView(this.store, this.cache, id, mark, near));
    });
    const results = found.slice(0, requests.length);
    const merging = wanted.flatMap((one, i) => {
      const view = views.get(one.range.id);
      // The deletion of a conversation removes the mark before some tombstones.
      const isPlain = one.parts[0] === one.request && results[one.at]?.every(isLive);
      if (isPlain && !reachesPacks(one.range, view?.mark.record)) return [];
      const pages = (places[i] ?? []).map((place) => found[place] ?? []);
      return this.merge(one, pages, view, near).then((entries) => (results[one.at] = entries));
    });
    // All of them end first, because they change their parts for the next attempt.
    for (const outcome of await Promise.allSettled(merging))
      if (outcome.status === 'rejected') throw outcome.reason;
    return { revision, results };
  }

  /** Reads more requests than one read takes. The first `own` are the caller's, whose number the store checks. */
  private async readMany(
    requests: readonly ReadRequest[],
    own: number,
    options: ReadOptions | undefined,
  ): Promise<Snapshot> {
    const first = await this.store.read(requests.slice(0, Math.max(own, limits.readRequests)), options);
    const results = [...first.results];
    for (let atLeast = first.revision; results.length < requests.length;) {
      const some = requests.slice(results.length, results.length + limits.readRequests);
      const later = await this.store.read(some, { ...options, atLeast });
      atLeast = later.revision;
      if (later.results.flat().some(({ revision }) => revision > first.revision))
        throw new StaleSnapshot(atLeast);
      results.push(...later.results);
    }
    return { revision: first.revision, results };
  }

  /** `pages`: the results of the request's parts. */
  private async merge(
    wanted: Wanted,
    pages: readonly (readonly Entry[])[],
    view: SideView | undefined,
    near: ReadOptions & { readonly atLeast: number },
  ): Promise<readonly Entry[]> {
    const { request, range, parts } = wanted;
    const { id, kind } = range;
    // Nothing is known of the store beyond a part that has reached its limit.
    const full = parts.findIndex((part, i) => pages[i]?.length === limitOf(part));
    const entries = (full < 0 ? pages : pages.slice(0, full + 1)).flat();
    if ('key' in request && entries.length > 0) return entries.filter(isLive);
    const [limit, reverse] = [limitOf(request), !('key' in request) && request.reverse === true];
    const stored = asRows(range, entries);
    const edge = full < 0 ? undefined : stored.at(-1)?.suffix;
    let known = range;
    if (edge !== undefined)
      known = reverse ? sideRange(id, kind, edge, range.end) : sideRange(id, kind, range.start, edge);
    const rows = stored.filter(isLive);
    if (view && reachesPacks(known, view.mark.record)) {
      const overridden = new Set(stored.map(({ suffix }) => suffix));
      rows.push(...(await view.select(known, { limit, reverse, overridden })));
    }
    if (rows.length < limit && edge !== undefined && !('key' in request)) {
      wanted.parts = await this.widen(request, entries, near);
      throw new StaleSnapshot(near.atLeast);
    }
    return sortRows(rows, reverse)
      .slice(0, limit)
      .map(({ suffix, value, revision }) => ({ key: sideKey(id, kind, suffix), value, revision }));
  }

  /** Parts of a range that get several times as many rows as `seen` in one snapshot. */
  private async widen(request: ReadRange, seen: readonly Entry[], near: ReadOptions): Promise<ReadRange[]> {
    if (seen.length < limits.readEntries)
      return [{ ...request, limit: Math.min(16 * seen.length, limits.readEntries) }];
    const parts: ReadRange[] = [];
    let rest = { ...request, limit: limits.readEntries };
    while (parts.length * partRows < 2 * seen.length) {
      const last = (await this.store.read([{ ...rest, limit: partRows }], near)).results[0]?.[partRows - 1];
      if (!last) break;
      const cut = request.reverse ? last.key : keyAfter(last.key);
      const [before, after] = [
        { ...rest, end: cut },
        { ...rest, start: cut },
      ];
      parts.push(request.reverse ? after : before);
      rest = request.reverse ? before : after;
    }
    return [...parts, rest];
  }
}

async function untilFresh<T>(
  first: ReadOptions | undefined,
  attempt: (options: ReadOptions | undefined) => Promise<T>,
): Promise<T> {
  for (let [i, options] = [0, first]; i < attempts; i += 1) {
    try {
      return await attempt(options);
    } catch (error) {
      if (!(error instanceof StaleSnapshot)) throw error;
      options = { ...first, atLeast: error.revision };
    }
  }
  throw new StoreError('UNAVAILABLE', 'packed rows were rewritten again and again while they were read');
}

function limitOf(request: ReadRequest): number {
  return 'key' in request ? 1 : (request.limit ?? limits.readEntries);
}

function isLive({ value }: Pick<Entry, 'value'>): boolean {
  return !isTombstone(value);
}

function asRows({ kind }: SideRange, entries: readonly Entry[]): SideRow[] {
  return entries.map(({ key, value, revision }) => ({ suffix: suffixOf(kind, key), value, revision }));
}
