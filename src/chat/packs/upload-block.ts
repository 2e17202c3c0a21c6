// The rows of old uploads are packed into blocks that stay in the store (docs/development/design/history.md#uploads).
// A block has the uploads with IDs up to the one in its key. It is a block of side rows, with one row for each upload.
import { isDeepStrictEqual } from 'node:util';
import { pack, unpack } from 'msgpackr';
import { decodeKey, encodeKey } from '../../storage/kv/key-codec.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Check, Entry, ReadRange, Write } from '../../storage/kv/store.js';
import { tables } from '../tables/tables.js';
import { packTables } from './pack-tables.js';
import { decodeSideBlock, encodeSideBlock, sortRows, type SideRow } from './side-block.js';
import { latin1 } from './side-keys.js';

/** Sorts after every ID. It names the partition of the blocks, and the last block, which is never deleted. */
export const lastId = '~';
export const allBlocks = packTables.uploads.range(lastId);

/** A download decodes a whole block, so a block is halved when it exceeds either of these. */
const blockLimits = { uploads: 256, bytes: 32_768 };
/** Larger uploads stay unpacked: nearly all of their bytes are hashes, which do not compress. */
const uploadLimits = { rows: 100, bytes: 8_192 };
/** Number of values that all versions of a file's record have. */
const commonValues = 12;

/** The cells that follow those values. Each list has an item for each chunk, or for each use. */
type Details = [
  laterValues: unknown[],
  nameEndings: string[],
  sizes: number[],
  hashes: Uint8Array[],
  chunkTimes: number[],
  users: string[],
  useTimes: number[],
];

/** Finds the block that has an upload, or would get it. */
export function blockRequest(id: string): ReadRange {
  return { start: packTables.uploads.key(lastId, id), end: allBlocks.end, limit: 1 };
}

/** One upload as a row of a block. Undefined if it is too large, or would not come back the same. */
export function packUpload(id: string, entries: readonly Entry[]): SideRow | undefined {
  const [file, ...rest] = entries;
  const bytes = entries.reduce((sum, { value }) => sum + value.length, 0);
  if (!file || entries.length > uploadLimits.rows || bytes > uploadLimits.bytes) return undefined;
  const values = unpack(file.value) as unknown[];
  const chunks = rest
    .filter(({ key }) => tables.piece.has(key))
    .map(({ value }) => tables.piece.decode(value));
  const uses = rest.filter(({ key }) => tables.fileUse.has(key)).map((entry) => tables.fileUse.row(entry));
  const details: Details = [
    values.slice(commonValues),
    chunks.map(({ name }) => name.slice(id.length + 1)),
    chunks.map(({ size }) => size),
    chunks.map(({ hashes }) => hashes),
    chunks.map(({ time }) => time),
    uses.map(({ parts: [, user] }) => user),
    uses.map(({ record }) => record.time),
  ];
  const value = pack([...values.slice(0, commonValues), ...details]);
  const row = { suffix: suffixOf(id), revision: file.revision, value };
  return isDeepStrictEqual(rowsOf(row).map(meaningOf), entries.map(meaningOf)) ? row : undefined;
}

/** One block as it was read. Methods throw StoreError. */
export class UploadBlock {
  /** The highest ID that belongs into it. */
  readonly last: string;
  private decoded: readonly SideRow[] | undefined;

  /** `entry`: the result of `blockRequest`; undefined if nothing was packed yet. */
  constructor(private readonly entry: Entry | undefined) {
    this.last = entry ? packTables.uploads.partsOf(entry.key)[1] : lastId;
  }

  /** Fails once an upload has entered or left the block. */
  get check(): Check {
    return { key: packTables.uploads.key(lastId, this.last), revision: this.entry?.revision ?? null };
  }

  /** The rows of the uploads with first <= ID <= last, in their order. All have the revision of their file's row. */
  *entries(first: string, last: string): Generator<Entry> {
    const [from, to] = [suffixOf(first), suffixOf(last)];
    for (const row of this.rows) if (row.suffix >= from && row.suffix <= to) yield* rowsOf(row);
  }

  /** The writes that add uploads, which must belong into this block. */
  with(added: readonly SideRow[]): Write[] {
    const rows = new Map([...this.rows, ...added].map((row) => [row.suffix, row]));
    return blockWrites(sortRows([...rows.values()]), this.last);
  }

  /** The writes that remove an upload, also from the disk. */
  without(id: string): Write[] {
    const suffix = suffixOf(id);
    const rows = this.rows.filter((row) => row.suffix !== suffix);
    if (rows.length === 0 && this.last !== lastId) return [{ type: 'delete', key: this.check.key }];
    return blockWrites(rows, this.last).map((write) => ({ ...write, erase: true }));
  }

  private get rows(): readonly SideRow[] {
    const { entry } = this;
    try {
      this.decoded ??= entry ? sortRows(decodeSideBlock(packTables.uploads.decode(entry.value).block)) : [];
      return this.decoded;
    } catch (cause) {
      throw new StoreError('CORRUPT', 'the packed rows of uploads cannot be decoded', { cause });
    }
  }
}

/** `rows`: sorted. The upper half keeps the key, so that the block's check notices a split. */
function blockWrites(rows: readonly SideRow[], last: string): Write[] {
  if (rows.length <= blockLimits.uploads) {
    // In this order, revisions and times rise in small steps, which compress best.
    const block = encodeSideBlock(rows.toSorted((a, b) => a.revision - b.revision));
    if (block.length <= blockLimits.bytes || rows.length === 1)
      return [{ type: 'put', ...packTables.uploads.at(lastId, last).with({ block }) }];
  }
  const lower = rows.slice(0, rows.length >> 1);
  const middle = idOf(lower.at(-1)?.suffix ?? '');
  return [...blockWrites(lower, middle), ...blockWrites(rows.slice(lower.length), last)];
}

function rowsOf({ suffix, revision, value }: SideRow): Entry[] {
  const id = idOf(suffix);
  const cells = unpack(value) as unknown[];
  const [later, endings, sizes, hashes, times, users, useTimes] = cells.slice(commonValues) as Details;
  const rows = [
    { key: tables.file.key(id), value: pack([...cells.slice(0, commonValues), ...later]) },
    ...endings.map((ending, i) =>
      tables.piece.at(id, i).with({
        name: `${id}-${ending}`,
        size: sizes[i] ?? 0,
        hashes: hashes[i] ?? Buffer.alloc(0),
        time: times[i] ?? 0,
      }),
    ),
    ...users.map((user, i) => tables.fileUse.at(id, user).with({ time: useTimes[i] ?? 0 })),
  ];
  return rows.map((row) => ({ ...row, revision }));
}

/** The record of an old chunk comes back in the newest version. */
function meaningOf({ key, value }: Entry): [string, string] {
  return [
    latin1(key),
    latin1(tables.piece.has(key) ? tables.piece.encode(tables.piece.decode(value)) : value),
  ];
}

function suffixOf(id: string): string {
  return latin1(encodeKey([id]));
}

function idOf(suffix: string): string {
  return String(decodeKey(Buffer.from(suffix, 'latin1'))[0]);
}
