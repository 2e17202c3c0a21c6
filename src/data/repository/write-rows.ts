import { packTables, sizeOf } from '../../chat/packs/pack-tables.js';
import { tables } from '../../chat/tables/tables.js';
import { isBlock, type BlobStore, type Chunk } from '../../storage/blobs/blob-store.js';
import type { Key } from '../../storage/kv/store.js';
import { backupParts, kindOf, recordOf } from '../backup/backup-kind.js';
import type { BackupCounts } from '../backup/backup-line.js';
import { BackupTally, type Tallied } from '../backup/backup-tally.js';
import type { MissingContent } from '../store-io/missing-content.js';
import { corrupt, type MomentReader } from '../store-io/moment-reader.js';
import { requireLost } from '../store-io/require-lost.js';
import type { Wait } from '../store-io/retry.js';
import type { Fingerprinter } from './backup-secret.js';
import { slices } from './bytes.js';
import type { NewObject, ObjectWriter } from './object-writer.js';
import { SegmentBuilder, compressSegment } from './segment.js';
import { TaskPool } from './task-pool.js';
import type { Lane, Watermark } from './watermark.js';

export type RowDependencies = {
  readonly reader: MomentReader;
  readonly contents: Pick<BlobStore, 'read'>;
  readonly watermark: Watermark;
  readonly fingerprint: Fingerprinter;
  readonly writer: ObjectWriter;
  /** Gets the files and packs that are left out. */
  readonly missing: MissingContent;
  readonly wait: Wait;
  readonly pace: () => Promise<void>;
  readonly onEntries?: ((count: number) => void) | undefined;
};

/** Checks every row of a backup, and stores the rows and the content that they refer to. */
export async function writeRows(dependencies: RowDependencies): Promise<BackupCounts> {
  const tally = new BackupTally();
  await TaskPool.run(async (pool) => {
    for await (const object of objectsOf(dependencies, tally)) await dependencies.writer.add(pool, object);
  });
  return tally.trailer().counts;
}

async function* objectsOf(dependencies: RowDependencies, tally: BackupTally): AsyncGenerator<NewObject> {
  const { reader, watermark, fingerprint, pace, onEntries } = dependencies;
  const lanes = { settled: new SegmentBuilder(), active: new SegmentBuilder() };
  const endSegment = (kind: Lane): NewObject => {
    const bytes = lanes[kind].take();
    const load = async (): Promise<Buffer[]> => [await compressSegment(bytes)];
    return { kind, fingerprint: fingerprint(kind, bytes), size: bytes.length, load };
  };
  for (const part of backupParts) {
    let last: Key | undefined;
    for await (const { entries } of reader.pages(part.range)) {
      for (const { key, value, revision } of entries) {
        const kind = kindOf(key);
        if (!kind) throw corrupt('the database contains a key type that this version does not recognize');
        if (kind.part !== part) continue;
        if (last && Buffer.compare(last, key) >= 0) throw corrupt('stored keys are out of order');
        last = key;
        recordOf(kind, key, value);
        const row = { key, value, kind };
        tally.add('', row);
        const content = contentOf(row, dependencies, tally);
        if (content) yield content;
        const lane = watermark.assign(kind, revision);
        if (lanes[lane].add(key, value, content?.fingerprint)) yield endSegment(lane);
      }
      onEntries?.(entries.length);
      await pace();
    }
  }
  yield* [endSegment('settled'), endSegment('active')].filter(({ size }) => size > 0);
}

/** A row has the hashes of its content, so the fingerprint needs no read. */
function contentOf(
  { key, value, kind }: Tallied,
  { contents, fingerprint, missing, wait }: RowDependencies,
  tally: BackupTally,
): NewObject | undefined {
  if (kind.table !== packTables.pack && kind.table !== tables.piece) return undefined;
  const object = (hashes: Uint8Array, size: number, load: NewObject['load']): NewObject => ({
    kind: 'content',
    fingerprint: fingerprint('content', Buffer.concat([key, hashes])),
    size,
    load,
  });
  if (kind.table === packTables.pack) {
    const pack = packTables.pack.decode(value);
    const whole = { name: pack.fileId, size: sizeOf(pack), hashes: pack.hashes };
    return object(whole.hashes, whole.size, async () => {
      const blocks = await missing.packBlocks(contents, { key, value }, wait);
      if (!blocks) tally.addUnreadable();
      return blocks && verified(whole, blocks);
    });
  }
  const chunk = tables.piece.decode(value);
  return object(chunk.hashes, chunk.size, async () => {
    const bytes = Buffer.alloc(chunk.size);
    let at = 0;
    try {
      for await (const block of contents.read(chunk, 0, chunk.size)) {
        bytes.set(block, at);
        at += block.length;
      }
    } catch (error) {
      requireLost(error);
      tally.addUnreadable();
      missing.add({ key, value });
      return undefined;
    }
    return verified(chunk, [...slices(bytes)]);
  });
}

/** No node can check the content once it is encrypted, and it is never read from its source again. */
function verified(chunk: Chunk, blocks: readonly Uint8Array[]): readonly Uint8Array[] {
  const size = blocks.reduce((sum, { length }) => sum + length, 0);
  if (size === chunk.size && blocks.every((block, i) => isBlock(chunk, i, block))) return blocks;
  throw corrupt(`the content of ${chunk.name} does not match its checksum`);
}
