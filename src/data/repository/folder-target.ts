import { open, readdir, stat, unlink } from 'node:fs/promises';
import { dirname, join, relative, resolve } from 'node:path';
import { giveToOwner } from '../../platform/folder/give-to-owner.js';
import { makeFolder } from '../../platform/folder/make-folder.js';
import { replaceFile } from '../../platform/folder/replace-file.js';
import { syncFolder } from '../../platform/folder/sync-folder.js';
import { RepositoryError } from './repository-error.js';
import type { Target, TargetFile } from './target.js';

/** Bytes between two syncs. A store on the same file system waits for everything that is not synced yet. */
const syncEvery = 1_024 * 1_024;

const reasons: Readonly<Record<string, string>> = {
  EACCES: 'permission denied',
  EDQUOT: 'disk quota exceeded',
  EEXIST: 'part of the path is a file, not a folder',
  ENOSPC: 'the disk is full',
  ENOTDIR: 'part of the path is a file, not a folder',
  EROFS: 'the file system is read-only',
};

/** A repository in a folder, which the first write creates. */
export class FolderTarget implements Target {
  readonly location: string;

  constructor(path: string) {
    this.location = resolve(path);
  }

  async put(name: string, bytes: Uint8Array): Promise<void> {
    const path = join(this.location, name);
    try {
      await this.provideFolder(dirname(path));
      await replaceFile(path, async (file) => {
        for (let at = 0; at < bytes.length; at += syncEvery) {
          if (at > 0) await file.datasync();
          await file.writeFile(bytes.subarray(at, at + syncEvery));
        }
      });
      await giveToOwner(this.location, name);
    } catch (cause) {
      throw this.failure('written', cause);
    }
  }

  async get(name: string, maxBytes: number): Promise<Buffer | undefined> {
    return this.unlessMissing('read', async () => {
      const file = await open(join(this.location, name), 'r');
      try {
        const bytes = Buffer.allocUnsafe(Math.min((await file.stat()).size, maxBytes));
        let length = 0;
        while (length < bytes.length) {
          const { bytesRead } = await file.read(bytes, length, bytes.length - length, length);
          if (bytesRead === 0) break;
          length += bytesRead;
        }
        return bytes.subarray(0, length);
      } finally {
        await file.close();
      }
    });
  }

  async *list(folder: string): AsyncGenerator<TargetFile> {
    const path = join(this.location, folder);
    const entries = await this.unlessMissing('read', () => readdir(path, { withFileTypes: true }));
    for (const entry of entries ?? []) {
      const name = `${folder}/${entry.name}`;
      if (entry.isDirectory()) yield* this.list(name);
      if (!entry.isFile()) continue;
      const found = await this.unlessMissing('read', () => stat(join(path, entry.name)));
      if (found) yield { name, size: found.size };
    }
  }

  async remove(name: string): Promise<void> {
    const path = join(this.location, name);
    await this.unlessMissing('written', async () => {
      await unlink(path);
      await syncFolder(dirname(path));
    });
  }

  private async provideFolder(path: string): Promise<void> {
    const outermost = await makeFolder(path);
    if (outermost === undefined) return;
    for (let made = path; made.length >= outermost.length; made = dirname(made))
      await syncFolder(dirname(made));
    if (outermost.length > this.location.length)
      await giveToOwner(this.location, relative(this.location, outermost));
  }

  private async unlessMissing<T>(verb: 'read' | 'written', act: () => Promise<T>): Promise<T | undefined> {
    try {
      return await act();
    } catch (cause) {
      if ((cause as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
      throw this.failure(verb, cause);
    }
  }

  private failure(verb: 'read' | 'written', cause: unknown): RepositoryError {
    const { code = '', message } = cause as NodeJS.ErrnoException;
    const text = `the folder ${this.location} cannot be ${verb}: ${reasons[code] ?? message}`;
    return new RepositoryError('TARGET', text, { cause });
  }
}
