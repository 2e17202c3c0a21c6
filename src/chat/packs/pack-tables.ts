import { blockBytes, hashBytes, chunkBytes } from '../../storage/blobs/blob-store.js';
import type { Chunk } from '../../storage/blobs/blob-store.js';
import type { Time } from '../context/types.js';
import { keyIn } from '../tables/partitions.js';
import { defineRecord, kinds } from '../tables/record.js';
import { defineTable } from '../tables/table.js';
import type { Axis } from './pack-keys.js';

const { text, number, flag, bytes, listOf } = kinds;

/** Partition conversation: a file with some of its messages (docs/development/design/history.md#packs). */
export type PackRecord = {
  /** Number of the last message in it. */
  readonly last: number;
  /** Random. Each version of a pack has its own. */
  readonly fileId: string;
  /** Where each compressed block ends. The last one is the size of the file. */
  readonly ends: readonly number[];
  /** Those of all chunks, one after the other. */
  readonly hashes: Uint8Array;
  /** The file comes from a backup, so the revisions in it are those of another store. */
  readonly restored: boolean;
};

/**
 * Partition conversation: a file that no pack refers to, and that must not be deleted yet. Either it is being written, or
 * a newer version has replaced it and a backup may still need it. The key has its id.
 */
export type LooseRecord = { readonly size: number; readonly time: Time };

/** No side row with a higher anchor is packed, or is being packed. */
export type Watermark = { readonly seq: number; readonly turn: number };

/** Partition conversation: what reads and deletions of side rows must know of its packs. Written whenever they change. */
export type MarkRecord = Watermark & {
  /** Increases whenever a pack is written. */
  readonly generation: number;
  /** The packs of the last generations, latest first, by `indexName`. Cached indexes of other packs stay valid. */
  readonly rewritten: readonly string[];
  /** The kinds of rows for which there are range tombstones. */
  readonly cleared: readonly string[];
  /** Number of the last range tombstone. */
  readonly lastTombstone: number;
};

/** Partition conversation: where the side rows of a pack are (side-index.ts). */
export type IndexRecord = {
  readonly blocks: Uint8Array;
  /** A Bloom filter of the rows' kinds with their prefixes. */
  readonly filter: Uint8Array;
  /** The rows come from a backup, so their revisions are those of another store. */
  readonly restored: boolean;
};

/** What all packs contain, for the status. */
export type PackTotals = {
  readonly messages: number;
  readonly bytes: number;
  /** Number of messages that are due, but still in the store. */
  readonly waiting: number;
};

export const packTables = {
  pack: defineTable({
    key: keyIn.conversation<[number: number]>('lp'),
    record: defineRecord<PackRecord>('pack', {
      last: number,
      fileId: text,
      ends: listOf(number),
      hashes: bytes,
      restored: flag,
    }),
    backup: 'lasting',
  }),
  /** Tells the feed which deletions of the same revision are the packer's (pack-fence.ts). Before all other rows of packs, so that the deletion of a conversation stops the packer first. */
  fence: defineTable({
    key: keyIn.conversation('lf'),
    record: defineRecord<Watermark>('fence of packs', { seq: number, turn: number }),
    backup: false,
  }),
  mark: defineTable({
    key: keyIn.conversation('lm'),
    record: defineRecord<MarkRecord>('mark of packs', {
      seq: number,
      turn: number,
      generation: number,
      rewritten: listOf(text),
      cleared: listOf(text),
      lastTombstone: number,
    }),
  }),
  index: defineTable({
    key: keyIn.conversation<[axis: Axis, number: number]>('lr'),
    record: defineRecord<IndexRecord>('index of a pack', { blocks: bytes, filter: bytes, restored: flag }),
    backup: 'lasting',
  }),
  /** The ranges of side rows that one commit has deleted (tombstones.ts). */
  rangeTombstone: defineTable({
    key: keyIn.conversation<[number: number]>('lv'),
    record: defineRecord<{ readonly ranges: Uint8Array }>('range tombstone', { ranges: bytes }),
  }),
  loose: defineTable({
    key: keyIn.conversation<[fileId: string]>('ll'),
    record: defineRecord<LooseRecord>('loose pack', { size: number, time: number }),
    backup: false,
  }),
  /** The rows of old uploads (upload-block.ts). Backups have the rows themselves, each chunk with its content. */
  uploads: defineTable({
    key: keyIn.file<[lastId: string]>('m'),
    record: defineRecord<{ readonly block: Uint8Array }>('block of uploads', { block: bytes }),
    backup: false,
  }),
  /** The import during which messages may be packed (packable-import.ts). */
  packable: defineTable({
    key: keyIn.store('packable'),
    record: defineRecord<{ readonly file: string }>('packable import', { file: text }),
  }),
  totals: defineTable({
    key: keyIn.store('packs'),
    record: defineRecord<PackTotals>('totals of packs', {
      messages: number,
      bytes: number,
      waiting: number,
    }),
  }),
};

export function sizeOf({ ends }: Pick<PackRecord, 'ends'>): number {
  return ends.at(-1) ?? 0;
}

/** The names of a file's chunks. Only thousands of very long messages need more than one. */
export function chunkNames(fileId: string, size: number): readonly string[] {
  const count = Math.ceil(size / chunkBytes);
  return Array.from({ length: count }, (_, i) => `${fileId}-pack${String(i).padStart(7, '0')}`);
}

/** The id of the file, if this is the name of a pack's chunk. That of an uploaded file can look the same by chance. */
export function packFileOf(name: string): string | undefined {
  return /^(.{22})-pack\d{7}$/.exec(name)?.[1];
}

export function chunksOf(pack: PackRecord): readonly Chunk[] {
  const size = sizeOf(pack);
  const hashes = (chunkBytes / blockBytes) * hashBytes;
  return chunkNames(pack.fileId, size).map((name, i) => ({
    name,
    size: Math.min(chunkBytes, size - i * chunkBytes),
    hashes: pack.hashes.subarray(i * hashes, (i + 1) * hashes),
  }));
}
