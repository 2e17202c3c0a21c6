import { LRUCache } from 'lru-cache';
import { BlobError, type BlobStore } from '../../storage/blobs/blob-store.js';
import { contentOf } from '../../storage/blobs/read-content.js';
import { Semaphore } from '../concurrency/semaphore.js';
import { UnreadablePack } from '../errors/unreadable-pack.js';
import { tables } from '../tables/tables.js';
import { decodeBlock, type PackedRow } from './pack-block.js';
import { messageSeries, seriesBlocks } from './pack-keys.js';
import { chunksOf, sizeOf, type PackRecord } from './pack-tables.js';

/** Memory for decompressed blocks: some 50,000 usual messages. */
const cacheBytes = 16 * 1_024 * 1_024;
/** Memory of a row without its value. */
const rowBytes = 160;
/** Number of blocks that are read at the same time. */
const together = 16;

/** Reads the files of packs. A file never changes, so what is cached is never out of date. */
export class PackFiles {
  private readonly blocks = new LRUCache<string, readonly PackedRow[]>({
    maxSize: cacheBytes,
    sizeCalculation: (rows) => rows.reduce((sum, { value }) => sum + rowBytes + value.length, 1),
  });
  private readonly loading = new Map<string, Promise<readonly PackedRow[]>>();
  private readonly gate = new Semaphore(together);

  constructor(
    private readonly contents: Pick<BlobStore, 'read'>,
    /** No other node can have a copy, so a missing file is damage. */
    private readonly alone = false,
  ) {}

  /** The rows of one block. Throws StoreError. */
  async block(pack: PackRecord, index: number): Promise<readonly PackedRow[]> {
    const name = `${pack.fileId} ${index}`;
    const known = this.blocks.get(name) ?? this.loading.get(name);
    if (known) return known;
    const loading = this.gate.run(async () => {
      const bytes = await this.read(pack, pack.ends[index - 1] ?? 0, pack.ends[index] ?? 0);
      return rowsIn(pack, index, bytes);
    });
    this.loading.set(name, loading);
    try {
      const rows = await loading;
      this.blocks.set(name, rows);
      return rows;
    } finally {
      this.loading.delete(name);
    }
  }

  /** One compressed block. Throws StoreError. */
  async blockBytes(pack: PackRecord, index: number): Promise<Buffer> {
    return this.gate.run(async () => this.read(pack, pack.ends[index - 1] ?? 0, pack.ends[index] ?? 0));
  }

  /** The rows of all blocks of senders and messages, without caching them. Throws StoreError. */
  async whole(pack: PackRecord): Promise<readonly (readonly PackedRow[])[]> {
    const bytes = await this.bytes(pack);
    const blocks: (readonly PackedRow[])[] = [];
    for (const [index, end] of pack.ends.slice(0, seriesBlocks(pack.last)).entries())
      blocks.push(await rowsIn(pack, index, bytes.subarray(pack.ends[index - 1] ?? 0, end)));
    return blocks;
  }

  /** The whole file. Throws StoreError. */
  async bytes(pack: PackRecord): Promise<Buffer> {
    return this.read(pack, 0, sizeOf(pack));
  }

  private async read(pack: PackRecord, from: number, to: number): Promise<Buffer> {
    const bytes = Buffer.alloc(to - from);
    let at = 0;
    try {
      for await (const part of contentOf(this.contents, chunksOf(pack))(from, to)) {
        bytes.set(part, at);
        at += part.length;
      }
    } catch (cause) {
      if (!(cause instanceof BlobError)) throw cause;
      const code = this.alone && cause.code === 'MISSING' ? 'CORRUPT' : 'UNAVAILABLE';
      throw new UnreadablePack(code, `packed messages cannot be read: ${cause.message}`, { cause });
    }
    return bytes;
  }
}

async function rowsIn(pack: PackRecord, index: number, bytes: Uint8Array): Promise<readonly PackedRow[]> {
  const rows = await decodeBlock(bytes);
  if (!pack.restored) return rows;
  // Revisions of the old store mean nothing in this one. 0 is older than every commit here.
  const hasMessages = index >= messageSeries.firstBlock;
  return rows.map(({ number, value }) => ({
    number,
    revision: 0,
    value: hasMessages ? asOld(value) : value,
  }));
}

/** Only a message that was rewritten has a revision in its record. */
function asOld(value: Uint8Array): Uint8Array {
  try {
    const record = tables.message.decode(value);
    return record.appended ? tables.message.encode({ ...record, appended: 0 }) : value;
  } catch {
    // Whoever reads this message is told that it is damaged. The others in its block are not.
    return value;
  }
}
