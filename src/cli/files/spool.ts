import { createCipheriv, createDecipheriv, randomBytes, randomUUID } from 'node:crypto';
import { open, unlink, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { CliError, exitStatus } from '../errors/cli-error.js';

const algorithm = 'aes-256-ctr';
const chunkBytes = 65_536;

/** For large temporary data: /tmp is often in memory. */
export function scratchFolder(): string {
  const { TMPDIR = '' } = process.env;
  return TMPDIR === '' ? '/var/tmp' : TMPDIR;
}

/** Makes a pipe readable several times. The copy has no name and its key is only in memory, so it ends with the process. */
export class Spool {
  private readonly key = randomBytes(32);
  private readonly iv = randomBytes(16);
  private file: FileHandle | undefined;
  private size = 0;

  constructor(private readonly pipe: AsyncIterable<Uint8Array>) {}

  /** The first read has to reach the end before the next begins, and reports no progress. Throws CliError. */
  read(onProgress: (part: number) => void): AsyncIterable<Uint8Array> {
    return this.file ? this.replay(this.file, onProgress) : this.record();
  }

  async close(): Promise<void> {
    await this.file?.close();
  }

  private async *record(): AsyncGenerator<Uint8Array> {
    const path = join(scratchFolder(), `holdfast-${randomUUID()}`);
    this.file = await open(path, 'wx+', 0o600).catch(refuse);
    await unlink(path).catch(refuse);
    const cipher = createCipheriv(algorithm, this.key, this.iv);
    for await (const chunk of this.pipe) {
      await this.file.writeFile(cipher.update(chunk)).catch(refuse);
      this.size += chunk.length;
      yield chunk;
    }
  }

  private async *replay(file: FileHandle, onProgress: (part: number) => void): AsyncGenerator<Uint8Array> {
    const decipher = createDecipheriv(algorithm, this.key, this.iv);
    const buffer = Buffer.alloc(chunkBytes);
    for (let position = 0; ;) {
      const { bytesRead } = await file.read(buffer, 0, chunkBytes, position).catch(refuse);
      if (bytesRead === 0) return;
      position += bytesRead;
      onProgress(position / this.size);
      yield decipher.update(buffer.subarray(0, bytesRead));
    }
  }
}

function refuse(cause: unknown): never {
  throw new CliError(
    exitStatus.refused,
    `Could not store a temporary copy of the input in ${scratchFolder()} (${(cause as NodeJS.ErrnoException).code ?? ''}). Set TMPDIR to a folder with enough space.`,
    { cause },
  );
}
