import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open, rm, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { emptyFolder } from '../../../platform/folder/empty-folder.js';
import { BlobError, hashOf, inBlocks } from '../blob-store.js';
import type { S3Body } from './s3-client.js';

/** What a chunk consists of, on the disk until it is sent. */
export type Spooled = S3Body & {
  readonly hashes: Buffer;
  readonly close: () => Promise<void>;
};

/**
 * Keeps chunks on the disk while they arrive, because clients can be slow, and until the store has them, so that they can be
 * sent again. Nothing here has to survive a crash.
 */
export class Spool {
  private count = 0;

  constructor(
    private readonly folder: string,
    /** Bytes of the disk that stay free. */
    private readonly reserve = 0,
  ) {}

  /** Creates the folder, or deletes what a crash has left in it. Needed before `take`. */
  async open(): Promise<void> {
    await emptyFolder(this.folder);
  }

  /** Throws FULL, and errors of `bytes`. */
  async take(name: string, bytes: AsyncIterable<Uint8Array, unknown>): Promise<Spooled> {
    this.count += 1;
    const path = join(this.folder, `${name}.${this.count}`);
    const close = async () => rm(path, { force: true });
    try {
      return { ...(await this.write(path, bytes)), open: () => createReadStream(path), close };
    } catch (cause) {
      await close();
      const { code } = cause as NodeJS.ErrnoException;
      throw code === 'ENOSPC' || code === 'EDQUOT' ? full(cause) : cause;
    }
  }

  private async write(path: string, bytes: AsyncIterable<Uint8Array, unknown>) {
    const { bavail, bsize } = await statfs(this.folder);
    if (bavail * bsize <= this.reserve) throw full();
    const whole = createHash('sha256');
    const md5 = createHash('md5');
    const hashes: Buffer[] = [];
    let size = 0;
    const file = await open(path, 'w', 0o600);
    try {
      for await (const block of inBlocks(bytes)) {
        hashes.push(hashOf(block));
        whole.update(block);
        md5.update(block);
        await file.appendFile(block);
        size += block.length;
      }
    } finally {
      await file.close();
    }
    return { size, hash: whole.digest('hex'), md5: md5.digest('base64'), hashes: Buffer.concat(hashes) };
  }
}

function full(cause?: unknown): BlobError {
  return new BlobError('FULL', 'the disk has no space for files waiting to be uploaded to the bucket', {
    cause,
  });
}
