import { createHash } from 'node:crypto';
import { mkdir, open, readdir, rm, statfs, type FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';

/** Bytes at each end of an export that its fingerprint covers. A zip file ends with the checksums of its files. */
const sampleBytes = 4 * 1_024 * 1_024;

/** The uploaded exports on this node's disk. Each has its own folder, which also takes the importer's temporary files. */
export class ExportFolder {
  /** `reserve`: bytes that have to stay free for the chat. */
  constructor(
    private readonly folder: string,
    private readonly reserve: number,
  ) {}

  pathOf(name: string): string {
    return join(this.folder, name, 'export');
  }

  async names(): Promise<readonly string[]> {
    return readdir(this.folder).catch((error: unknown) => {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
      throw error;
    });
  }

  /** Whether so many more bytes fit. */
  async hasRoom(bytes: number): Promise<boolean> {
    await mkdir(this.folder, { recursive: true, mode: 0o700 });
    const { bavail, bsize } = await statfs(this.folder);
    return bavail * bsize - this.reserve >= bytes;
  }

  async create(name: string): Promise<FileHandle> {
    await mkdir(dirname(this.pathOf(name)), { recursive: true, mode: 0o700 });
    return open(this.pathOf(name), 'wx+', 0o600);
  }

  /** Undefined unless this node has at least `bytes` of the export. */
  async reopen(name: string, bytes: number): Promise<FileHandle | undefined> {
    const file = await open(this.pathOf(name), 'r+').catch(() => undefined);
    if (file && (await file.stat()).size >= bytes) return file;
    await file?.close();
    return undefined;
  }

  async remove(name: string): Promise<void> {
    await rm(join(this.folder, name), { recursive: true, force: true });
  }
}

export async function fingerprintOf(file: FileHandle, size: number): Promise<string> {
  const hash = createHash('sha256');
  const sample = Buffer.alloc(Math.min(size, sampleBytes));
  for (const position of [0, size - sample.length]) {
    await file.read(sample, 0, sample.length, position);
    hash.update(sample);
  }
  return hash.digest('base64url');
}
