import { blockBytes, hashBytes, chunkBytes, type Chunk } from '../../storage/blobs/blob-store.js';
import { keyIn } from '../tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../tables/record.js';
import { defineTable } from '../tables/table.js';
import type { Axis } from './pack-keys.js';

const { text, number, time, flag, bytes, listOf } = kinds;

/** Partition conversation: a file with some of its messages (docs/development/design/history.md#packs). */
export type PackRecord = RecordOf<typeof packRecord>;
const packRecord = defineRecord('pack', {
  /** Number of the last message in it. */
  last: number,
  /** Random. Each version of a pack has its own. */
  fileId: text,
  /** Where each compressed block ends. The last one is the size of the file. */
  ends: listOf(number),
  /** Those of all chunks, one after the other. */
  hashes: bytes,
  /** The file comes from a backup, so the revisions in it are those of another store. */
  restored: flag,
});

/**
 * Partition conversation: a file that no pack refers to, and that must not be deleted yet. Either it is being written, or
 * a newer version has replaced it and a backup may still need it. The key has its id.
 */
export type LooseRecord = RecordOf<typeof looseRecord>;
const looseRecord = defineRecord('loose pack', { size: number, time });

/** No side row with a higher anchor is packed, or is being packed. */
export type Watermark = RecordOf<typeof watermarkRecord>;
const watermarkRecord = defineRecord('fence of packs', { seq: number, turn: number });

/** Partition conversation: what reads and deletions of side rows must know of its packs. Written whenever they change. */
export type MarkRecord = RecordOf<typeof markRecord>;
const markRecord = defineRecord('mark of packs', {
  /** A `Watermark`. */
  seq: number,
  turn: number,
  /** Increases whenever a pack is written. */
  generation: number,
  /** The packs of the last generations, latest first, by `indexName`. Cached indexes of other packs stay valid. */
  rewritten: listOf(text),
  /** The kinds of rows for which there are range tombstones. */
  cleared: listOf(text),
  /** Number of the last range tombstone. */
  lastTombstone: number,
});

/** Partition conversation: where the side rows of a pack are (side-index.ts). */
const indexRecord = defineRecord('index of a pack', {
  blocks: bytes,
  /** A Bloom filter of the rows' kinds with their prefixes. */
  filter: bytes,
  /** The rows come from a backup, so their revisions are those of another store. */
  restored: flag,
});

/** What all packs contain, for the status. */
export type PackTotals = RecordOf<typeof packTotalsRecord>;
const packTotalsRecord = defineRecord('totals of packs', {
  messages: number,
  bytes: number,
  /** Number of messages that are due, but still in the store. */
  waiting: number,
});

export const packTables = {
  pack: defineTable({
    key: keyIn.conversation<[number: number]>('lp'),
    record: packRecord,
    backup: 'lasting',
  }),
  /** Tells the feed which deletions of the same revision are the packer's (pack-fence.ts). Before all other rows of packs, so that the deletion of a conversation stops the packer first. */
  fence: defineTable({
    key: keyIn.conversation('lf'),
    record: watermarkRecord,
    backup: false,
  }),
  mark: defineTable({ key: keyIn.conversation('lm'), record: markRecord }),
  index: defineTable({
    key: keyIn.conversation<[axis: Axis, number: number]>('lr'),
    record: indexRecord,
    backup: 'lasting',
  }),
  /** The ranges of side rows that one commit has deleted (tombstones.ts). */
  rangeTombstone: defineTable({
    key: keyIn.conversation<[number: number]>('lv'),
    record: defineRecord('range tombstone', { ranges: bytes }),
  }),
  loose: defineTable({
    key: keyIn.conversation<[fileId: string]>('ll'),
    record: looseRecord,
    backup: false,
  }),
  /** The rows of old uploads (upload-block.ts). Backups have the rows themselves, each chunk with its content. */
  uploads: defineTable({
    key: keyIn.file<[lastId: string]>('m'),
    record: defineRecord('block of uploads', { block: bytes }),
    backup: false,
  }),
  /** The import during which messages may be packed (packable-import.ts). */
  packable: defineTable({
    key: keyIn.store('packable'),
    record: defineRecord('packable import', { file: text }),
  }),
  totals: defineTable({ key: keyIn.store('packs'), record: packTotalsRecord }),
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
