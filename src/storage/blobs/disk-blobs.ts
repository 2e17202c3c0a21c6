import { constants } from 'node:fs';
import { open, readdir, rename, rm, stat, statfs, type FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { emptyFolder } from '../../platform/folder/empty-folder.js';
import { FolderError, isForeign, notOwn } from '../../platform/folder/folder-error.js';
import { makeFolder } from '../../platform/folder/make-folder.js';
import { syncFolder } from '../../platform/folder/sync-folder.js';
import {
  BlobError,
  blockBytes,
  hashOf,
  inBlocks,
  isBlock,
  chunkName,
  type BlobStore,
  type FoundChunk,
  type Chunk,
} from './blob-store.js';
import { BlockScheduler, type Purpose } from './block-scheduler.js';

/**
 * Bytes that are written between two syncs. The file system makes the store beside the files wait for everything that
 * is not synced yet, so many bytes at once would delay messages.
 */
const syncEvery = 1_024 * 1_024;
/** Chunks that are not complete yet. */
const unfinished = 'new';

/**
 * Keeps chunks as files of a folder: `ab/abcd…`. A chunk gets its final name only when all its bytes are
 * durable, so a crash never leaves half a chunk.
 */
export class DiskBlobs implements BlobStore {
  private lastWrite: Promise<unknown> = Promise.resolve();
  /** Number of chunks whose writing has begun. */
  private writes = 0;

  private constructor(
    private readonly folder: string,
    /** Bytes of the disk that stay free, so that the store beside the files can go on. */
    private readonly reserve: number,
    private readonly turns: BlockScheduler,
  ) {}

  /**
   * Removes what a crash has left unfinished, unless another program may be using the folder (`beside`). Throws FolderError.
   */
  static async open(
    folder: string,
    { reserve = 0, beside = false, turns = new BlockScheduler() } = {},
  ): Promise<DiskBlobs> {
    try {
      if (!beside) await emptyFolder(join(folder, unfinished));
      else await makeFolder(join(folder, unfinished));
    } catch (cause) {
      const message = `the folder ${folder} cannot be written: ${isForeign(cause) ? notOwn : String(cause)}`;
      throw new FolderError('UNWRITABLE', message, { cause });
    }
    return new DiskBlobs(folder, reserve, turns);
  }

  /** Unlike `open`, creates and removes nothing. */
  static forReading(folder: string): DiskBlobs {
    return new DiskBlobs(folder, 0, new BlockScheduler());
  }

  async put(
    name: string,
    bytes: AsyncIterable<Uint8Array, unknown>,
    purpose: Purpose = 'client',
  ): Promise<Chunk> {
    const path = this.pathOf(name);
    // The same chunk can be copied here twice at the same time.
    const temporary = join(this.folder, unfinished, `${name}.${process.pid}.${(this.writes += 1)}`);
    const hashes: Buffer[] = [];
    let size = 0;
    try {
      if ((await this.room()) === 0) throw full();
      const file = await open(temporary, 'w', 0o600);
      try {
        let unsynced = 0;
        for await (const block of inBlocks(bytes)) {
          await this.turns.next(purpose);
          hashes.push(hashOf(block));
          size += block.length;
          unsynced += block.length;
          const isDue = unsynced >= syncEvery;
          await this.inTurn(async () => {
            await writeAll(file, block);
            if (isDue) await file.datasync();
          });
          if (isDue) unsynced = 0;
        }
        await this.inTurn(async () => file.datasync());
      } finally {
        await file.close();
      }
      const isNew = (await makeFolder(dirname(path))) !== undefined;
      await rename(temporary, path);
      await syncFolder(dirname(path));
      if (isNew) await syncFolder(this.folder);
    } catch (cause) {
      await rm(temporary, { force: true }).catch(() => undefined);
      throw isFull(cause) ? full(cause) : cause;
    }
    return { name, size, hashes: Buffer.concat(hashes) };
  }

  async *read(
    chunk: Chunk,
    from: number,
    to: number,
    purpose: Purpose = 'client',
  ): AsyncGenerator<Uint8Array> {
    const file = await open(this.pathOf(chunk.name), constants.O_RDONLY).catch((cause: unknown) => {
      throw missing(chunk, cause);
    });
    try {
      const end = Math.min(to, chunk.size);
      const memory = Buffer.allocUnsafeSlow(Math.min(blockBytes, chunk.size));
      for (let at = from - (from % blockBytes); at < end; at += blockBytes) {
        await this.turns.next(purpose);
        const block = await readBlock(file, chunk, at, memory);
        yield block.subarray(Math.max(0, from - at), end - at);
      }
    } finally {
      await file.close();
    }
  }

  async has({ name, size }: Chunk): Promise<boolean> {
    const found = await stat(this.pathOf(name)).catch(() => undefined);
    return found?.size === size;
  }

  /** Only finds damage: a single disk has no other copy. */
  async repair(chunk: Chunk): Promise<boolean> {
    const blocks = this.read(chunk, 0, chunk.size);
    while (!(await blocks.next()).done);
    return false;
  }

  async remove(names: readonly string[]): Promise<void> {
    for (const name of names) await rm(this.pathOf(name), { force: true });
  }

  async *list(): AsyncGenerator<FoundChunk, undefined> {
    for (const part of await readdir(this.folder)) {
      if (part.length !== 2) continue;
      for (const name of await readdir(join(this.folder, part))) {
        if (!chunkName.test(name)) continue;
        const found = await stat(this.pathOf(name)).catch(() => undefined);
        if (found) yield { name, size: found.size };
      }
    }
  }

  async room(): Promise<number | undefined> {
    const { bavail, bsize } = await statfs(this.folder);
    return Math.max(0, bavail * bsize - this.reserve);
  }

  /** One write at a time, for the same reason. */
  private async inTurn(write: () => Promise<void>): Promise<void> {
    const done = this.lastWrite.then(write);
    this.lastWrite = done.catch(() => undefined);
    await done;
  }

  private pathOf(name: string): string {
    // Names come from the store and from other nodes. None may lead out of the folder.
    if (!chunkName.test(name)) throw new BlobError('MISSING', 'invalid chunk name');
    return join(this.folder, name.slice(0, 2), name);
  }
}

async function writeAll(file: FileHandle, block: Buffer): Promise<void> {
  for (let at = 0; at < block.length;) at += (await file.write(block, at, block.length - at)).bytesWritten;
}

/** Throws MISSING if the bytes on the disk are not the right ones. */
async function readBlock(file: FileHandle, chunk: Chunk, at: number, memory: Buffer): Promise<Buffer> {
  const length = Math.min(blockBytes, chunk.size - at);
  const block = memory.subarray(0, length);
  let done = 0;
  try {
    while (done < length) {
      const { bytesRead } = await file.read(block, done, length - done, at + done);
      if (bytesRead === 0) break;
      done += bytesRead;
    }
  } catch (cause) {
    throw missing(chunk, cause);
  }
  if (done < length || !isBlock(chunk, at / blockBytes, block)) throw missing(chunk);
  return block;
}

function missing({ name }: Chunk, cause?: unknown): BlobError {
  return new BlobError('MISSING', `chunk ${name} is missing or damaged on this disk`, { cause });
}

function full(cause?: unknown): BlobError {
  return new BlobError('FULL', 'the disk has no space for more files', { cause });
}

function isFull(cause: unknown): boolean {
  const { code } = cause as NodeJS.ErrnoException;
  return code === 'ENOSPC' || code === 'EDQUOT';
}
