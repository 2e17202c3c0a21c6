// The index of a pack lists its blocks of side rows. A block is either inline, or in the pack's file after the messages.
import { pack as encode, unpack } from 'msgpackr';
import { limits } from '../../storage/kv/limits.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Entry } from '../../storage/kv/store.js';
import { buildFilter, mayContain } from './bloom-filter.js';
import type { PackFiles } from './pack-files.js';
import { seriesBlocks } from './pack-keys.js';
import { packTables, type PackRecord } from './pack-tables.js';
import { decodeSideBlock, encodeSideBlock, sortRows, type SideRow } from './side-block.js';
import {
  anchorOf,
  latin1,
  prefixOf,
  sideKey,
  sideKinds,
  type SideKind,
  type SideRange,
} from './side-keys.js';

/** A page decodes whole blocks, so a block ends at either of these. */
const blockLimits = { rows: 1_024, bytes: 131_072 };
/** The most bytes of inline blocks in an index. */
const maxInlineBytes = 40_960;

/** `place`: the bytes of an inline block, or the block's number among the side blocks of the file. */
type StoredBlock = [
  kind: string,
  first: Uint8Array,
  last: Uint8Array,
  count: number,
  place: Uint8Array | number,
];

export type SideBlock = {
  readonly kind: string;
  /** Suffixes of its first and its last row. */
  readonly first: string;
  readonly last: string;
  readonly count: number;
  readonly place: Uint8Array | number;
};

/** Sorted rows by the name of their kind. */
export type RowsByKind = Map<string, SideRow[]>;

export class SideIndex {
  private readonly blocks: readonly SideBlock[];
  private readonly filter: Uint8Array;
  private readonly restored: boolean;

  /** `pack`: from the same snapshot as `value`. Throws StoreError. */
  constructor(
    value: Uint8Array,
    private readonly pack: PackRecord | undefined,
  ) {
    const { blocks, filter, restored } = packTables.index.decode(value);
    this.blocks = intact(() =>
      (unpack(blocks) as StoredBlock[]).map(([kind, first, last, count, place]) => {
        return { kind, first: latin1(first), last: latin1(last), count, place };
      }),
    );
    this.filter = filter;
    this.restored = restored;
  }

  /** The blocks that may have rows of a range, in their order. */
  blocksOf({ kind: { name }, start, end, prefix }: SideRange): SideBlock[] {
    const blocks = this.blocks.filter(
      ({ kind, first, last }) => kind === name && first < end && last >= start,
    );
    return blocks.length > 0 && prefix && !mayContain(this.filter, name + prefix) ? [] : blocks;
  }

  /** Throws StoreError. */
  async rows({ place }: SideBlock, files: Pick<PackFiles, 'blockBytes'>): Promise<SideRow[]> {
    let bytes = place;
    if (typeof bytes === 'number') {
      // The deletion of a conversation removes its packs before their indexes.
      if (!this.pack) return [];
      bytes = await files.blockBytes(this.pack, seriesBlocks(this.pack.last) + bytes);
    }
    const rows = sortRows(intact(() => decodeSideBlock(bytes)));
    return this.restored ? rows.map((row) => ({ ...row, revision: 0 })) : rows;
  }

  /** `rest`: called after each block. Throws StoreError. */
  async allRows(files: Pick<PackFiles, 'blockBytes'>, rest?: () => Promise<void>): Promise<RowsByKind> {
    const all: RowsByKind = new Map(sideKinds.map(({ name }) => [name, []]));
    for (const block of this.blocks) {
      all.get(block.kind)?.push(...(await this.rows(block, files)));
      await rest?.();
    }
    return all;
  }
}

/** Returns the value of the index, and the blocks for the file. `rest`: called after each block. */
export async function buildIndex(
  all: RowsByKind,
  rest: () => Promise<void>,
): Promise<{ value: Uint8Array; fileBlocks: Buffer[] }> {
  const prefixes = new Set<string>();
  const blocks: { stored: StoredBlock; bytes: Buffer; isInline: boolean }[] = [];
  for (const kind of sideKinds) {
    for (const rows of inBlocks(all.get(kind.name) ?? [])) {
      if (kind.hasPrefix)
        for (const { suffix } of rows) prefixes.add(kind.name + (prefixOf(kind, suffix) ?? ''));
      const bound = (at: number) => Buffer.from(rows.at(at)?.suffix ?? '', 'latin1');
      const stored: StoredBlock = [kind.name, bound(0), bound(-1), rows.length, 0];
      blocks.push({ stored, bytes: encodeSideBlock(byAnchor(kind, rows)), isInline: kind.isInline });
      await rest();
    }
  }
  const filter = buildFilter(prefixes);
  const valueNow = () =>
    packTables.index.encode({ blocks: encode(blocks.map(({ stored }) => stored)), filter, restored: false });
  // MessagePack needs up to 3 bytes more for a place than for the 0 that stands there now.
  let room = Math.min(maxInlineBytes, limits.valueBytes - valueNow().length - 3 * blocks.length);
  const fileBlocks: Buffer[] = [];
  for (const { stored, bytes, isInline } of blocks) {
    const fits = isInline && bytes.length <= room;
    if (fits) room -= bytes.length;
    stored[4] = fits ? bytes : fileBlocks.push(bytes) - 1;
  }
  return { value: valueNow(), fileBlocks };
}

/** The value of an index whose pack has lost its file: only the inline blocks are left. */
export function withoutFile(value: Uint8Array): Uint8Array {
  const index = packTables.index.decode(value);
  const blocks = (unpack(index.blocks) as StoredBlock[]).filter((block) => typeof block[4] !== 'number');
  return packTables.index.encode({ ...index, blocks: encode(blocks) });
}

/** All side rows of a pack. Throws StoreError. */
export async function sideRowsOf(
  files: Pick<PackFiles, 'blockBytes'>,
  id: string,
  index: Uint8Array,
  pack: PackRecord | undefined,
): Promise<Entry[]> {
  return [...(await new SideIndex(index, pack).allRows(files))].flatMap(([name, rows]) =>
    rows.map(({ suffix, value, revision }) => ({ key: sideKey(id, { name }, suffix), value, revision })),
  );
}

function* inBlocks(rows: readonly SideRow[]): Generator<readonly SideRow[]> {
  let [from, bytes] = [0, 0];
  for (const [i, { value }] of rows.entries()) {
    bytes += value.length;
    if (i + 1 < rows.length && i + 1 - from < blockLimits.rows && bytes < blockLimits.bytes) continue;
    yield rows.slice(from, i + 1);
    [from, bytes] = [i + 1, 0];
  }
}

/** In this order, numbers and times rise in small steps, which compress best. */
function byAnchor(kind: SideKind, rows: readonly SideRow[]): SideRow[] {
  return rows
    .map((row) => ({ row, anchor: anchorOf(kind, row.suffix) }))
    .sort((a, b) => a.anchor - b.anchor || a.row.revision - b.row.revision)
    .map(({ row }) => row);
}

function intact<T>(decode: () => T): T {
  try {
    return decode();
  } catch (cause) {
    throw new StoreError('CORRUPT', 'the rows beside packed messages cannot be decoded', { cause });
  }
}
