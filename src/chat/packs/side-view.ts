import { LRUCache } from 'lru-cache';
import { firstWhere } from '../../platform/sorted/first-where.js';
import type { Entry, ReadOptions, ReadRequest, Revision, Store } from '../../storage/kv/store.js';
import { readRange } from '../store-access/read-all.js';
import type { PackFiles } from './pack-files.js';
import type { Axis } from './pack-keys.js';
import { indexName, isUnchanged, readMark, type Mark } from './pack-mark.js';
import { packTables } from './pack-tables.js';
import { sortRows, type SideRow } from './side-block.js';
import { SideIndex, type SideBlock } from './side-index.js';
import { packOfAnchor, type SideRange } from './side-keys.js';
import { decodeRanges, isCovered } from './tombstones.js';

const mebibyte = 1_024 * 1_024;
/** Memory of a cached row, range or index without its value. */
const itemBytes = 200;
/** The most indexes in one read. */
const together = 32;

/** A pack has changed since the snapshot, so the read has to begin again at this revision. */
export class StaleSnapshot extends Error {
  constructor(readonly revision: Revision) {
    super('a pack is newer than the snapshot');
  }
}

/** What the reads of one store share. The mark in each read's snapshot shows which entries are still valid. */
export class SideCache {
  readonly indexes = new LRUCache<string, { generation: number; readonly index: SideIndex | undefined }>({
    maxSize: 24 * mebibyte,
  });
  /** The ranges of a conversation's range tombstones, with the revision of its mark. */
  readonly cleared = new LRUCache<
    string,
    { readonly revision: Revision; readonly ranges: readonly SideRange[] }
  >({
    maxSize: 8 * mebibyte,
    sizeCalculation: ({ ranges }) => itemBytes * (1 + ranges.length),
  });
  private readonly blocks = new LRUCache<SideBlock, readonly SideRow[]>({
    maxSize: 16 * mebibyte,
    // A block keeps the bytes of its index alive.
    sizeCalculation: (rows) => rows.reduce((sum, { value }) => sum + itemBytes + value.length, 8_192),
  });
  private readonly loading = new Map<SideBlock, Promise<readonly SideRow[]>>();

  constructor(private readonly files: Pick<PackFiles, 'blockBytes'>) {}

  async rows(index: SideIndex, block: SideBlock): Promise<readonly SideRow[]> {
    const known = this.blocks.get(block) ?? this.loading.get(block);
    if (known) return known;
    const loading = index.rows(block, this.files);
    this.loading.set(block, loading);
    try {
      const rows = await loading;
      this.blocks.set(block, rows);
      return rows;
    } finally {
      this.loading.delete(block);
    }
  }
}

export type Selection = {
  readonly limit: number;
  readonly reverse: boolean;
  /** The rows that the store has in the range, including tombstones. They override their packed copies. */
  readonly overridden: ReadonlySet<string>;
};

/**
 * The packed side rows of one conversation in one snapshot. Its reads need no quorum. All methods throw StoreError or
 * StaleSnapshot.
 */
export class SideView {
  private readonly loading = new Map<string, Promise<SideIndex | undefined>>();
  private cleared: Promise<readonly SideRange[]> | undefined;

  constructor(
    private readonly store: Pick<Store, 'read'>,
    private readonly cache: SideCache,
    private readonly id: string,
    readonly mark: Mark,
    /** `atLeast`: the revision of the snapshot. */
    private readonly options: ReadOptions & { readonly atLeast: Revision },
  ) {}

  /** The first rows of a range, or in reverse its last ones. */
  async select(range: SideRange, { limit, reverse, overridden }: Selection): Promise<SideRow[]> {
    let found: SideRow[] = [];
    for await (const { index, block } of this.blocks(range, reverse)) {
      const rows = (await this.rows(range, index, block)).filter(({ suffix }) => !overridden.has(suffix));
      found.push(...(reverse ? rows.reverse() : rows));
      // With several prefixes, each pack has rows from all over the range.
      if (range.prefix === undefined) found = sortRows(found, reverse).slice(0, limit);
      else if (found.length >= limit) break;
    }
    return found.slice(0, limit);
  }

  /** Decodes only the blocks at the ends of the range, and those with changed rows. `overridden`: sorted. */
  async count(range: SideRange, overridden: readonly Pick<SideRow, 'suffix'>[]): Promise<number> {
    let count = 0;
    for await (const { index, block } of this.blocks(range, false)) {
      const changed = new Set(
        between(overridden, block.first, `${block.last}\0`).map(({ suffix }) => suffix),
      );
      const isInside = block.first >= range.start && block.last < range.end;
      if (isInside && changed.size === 0 && (await this.clearedIn(block)).length === 0) count += block.count;
      else
        count += (await this.rows(range, index, block)).filter(({ suffix }) => !changed.has(suffix)).length;
    }
    return count;
  }

  /** The blocks that may have rows of a range, with the numbers of their packs. */
  async *blocks(
    range: SideRange,
    reverse: boolean,
  ): AsyncGenerator<{ number: number; index: SideIndex; block: SideBlock }> {
    const { axis, isDescending } = range.kind;
    const [first, last] = [
      packOfAnchor(range.low),
      packOfAnchor(Math.min(range.high, this.mark.record[axis])),
    ];
    const nth = (i: number) => (reverse === isDescending ? first + i : last - i);
    for (let i = 0; i <= last - first; i += 1) {
      const name = indexName(axis, nth(i));
      const cached = this.cached(name);
      if (!cached && !this.loading.has(name)) {
        // The further a range has come, the more it reads ahead.
        const length = Math.min(i + 2, together, last - first + 1 - i);
        this.load(
          axis,
          Array.from({ length }, (_, ahead) => nth(i + ahead)),
        );
      }
      const index = cached ? cached.index : await this.loading.get(name);
      if (!index) continue;
      const blocks = index.blocksOf(range);
      for (const block of reverse ? blocks.reverse() : blocks) yield { number: nth(i), index, block };
    }
  }

  private async rows({ start, end }: SideRange, index: SideIndex, block: SideBlock): Promise<SideRow[]> {
    const cleared = await this.clearedIn(block);
    return between(await this.cache.rows(index, block), start, end).filter(
      ({ suffix }) => !isCovered(cleared, suffix),
    );
  }

  private cached(name: string): { readonly index: SideIndex | undefined } | undefined {
    const cached = this.cache.indexes.get(`${this.id} ${name}`);
    if (!cached || !isUnchanged(this.mark.record, name, cached.generation)) return undefined;
    cached.generation = this.mark.record.generation;
    return cached;
  }

  private load(axis: Axis, wanted: readonly number[]): void {
    const isMissing = (name: string) => !this.loading.has(name) && !this.cached(name);
    const numbers = wanted.filter((number) => isMissing(indexName(axis, number)));
    const indexes = numbers.map((number) => ({ key: packTables.index.key(this.id, axis, number) }));
    const packs =
      axis === 'seq' ? numbers.map((number) => ({ key: packTables.pack.key(this.id, number) })) : [];
    const reading = this.store.read([...indexes, ...packs], this.options);
    for (const [i, number] of numbers.entries()) {
      const name = indexName(axis, number);
      const loading = reading.then(({ results }) =>
        this.adopt(name, results[i]?.[0], results[numbers.length + i]?.[0]),
      );
      // Nobody waits for an index that was read ahead in vain.
      loading.catch(() => undefined);
      this.loading.set(name, loading);
    }
  }

  private adopt(name: string, row: Entry | undefined, pack: Entry | undefined): SideIndex | undefined {
    // These rows stay as long as their conversation. One that was last written before the snapshot was the same in it.
    const newest = row ? Math.max(row.revision, pack?.revision ?? 0) : 0;
    if (newest > this.options.atLeast) throw new StaleSnapshot(newest);
    // Copied, because the values are views of the whole response.
    const index =
      row &&
      new SideIndex(new Uint8Array(row.value), pack && packTables.pack.decode(new Uint8Array(pack.value)));
    const size = row ? 16 * itemBytes + row.value.length : itemBytes;
    this.cache.indexes.set(
      `${this.id} ${name}`,
      { generation: this.mark.record.generation, index },
      { size },
    );
    return index;
  }

  private async clearedIn({ kind: name, first, last }: SideBlock): Promise<readonly SideRange[]> {
    if (!this.mark.record.cleared.includes(name)) return [];
    const ranges = await (this.cleared ??= this.readCleared());
    return ranges.filter(({ kind, start, end }) => kind.name === name && first < end && last >= start);
  }

  private async readCleared(): Promise<readonly SideRange[]> {
    const { id, cache } = this;
    const cached = cache.cleared.get(id);
    if (cached?.revision === this.mark.revision) return cached.ranges;
    let { atLeast } = this.options;
    const monotonic = {
      read: async (requests: readonly ReadRequest[]) => {
        const snapshot = await this.store.read(requests, { ...this.options, atLeast });
        atLeast = snapshot.revision;
        return snapshot;
      },
    };
    const ranges = decodeRanges(await readRange(monotonic, packTables.rangeTombstone.range(id)));
    // Each commit that adds or removes a range tombstone writes the mark.
    if ((await readMark(monotonic, id))?.revision !== this.mark.revision) throw new StaleSnapshot(atLeast);
    cache.cleared.set(id, { revision: this.mark.revision, ranges });
    return ranges;
  }
}

/** The sorted rows with start <= suffix < end. */
function between<T extends Pick<SideRow, 'suffix'>>(rows: readonly T[], start: string, end: string): T[] {
  const firstFrom = (bound: string): number => firstWhere(rows, ({ suffix }) => suffix >= bound);
  return rows.slice(firstFrom(start), firstFrom(end));
}
