import { chmod, open, readFile, rename } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { z } from 'zod';
import { errorMessage } from '../text/error-message.js';
import { FolderError, isForeign } from './folder-error.js';
import { FolderLock } from './folder-lock.js';
import { makeFolder } from './make-folder.js';
import { OwnerSocket } from './owner-socket.js';
import { syncFolder } from './sync-folder.js';
import { listFolder } from './system-entries.js';

export const markerName = 'holdfast.json';
const temporaryName = `${markerName}.new`;
/** Subfolders that an operator may have mounted as volumes of their own before the first start. */
const mountPoints: readonly string[] = ['files', 'etcd', 'search'];

/** The format in the marker of a single server's folder. */
export const singleServerFormat = 'holdfast-lmdb';
/** The same folder while its data moves into a cluster. */
export const conversionFormat = 'holdfast-conversion';

/** Describes the content of a folder. */
export type FolderKind<Content extends object> = {
  /** Name of the format in the marker. */
  readonly format: string;
  /** Newest version that this program can read. */
  readonly version: number;
  /** Further fields of the marker. */
  readonly content: z.ZodType<Content>;
  /** For messages, for example 'a Holdfast store'. */
  readonly noun: string;
};

const header = z.object({ format: z.string(), version: z.number().int().positive() });

/** A folder that only this process uses. A marker file describes its content. */
export class MarkedFolder<Content extends object> {
  private constructor(
    readonly path: string,
    private readonly kind: FolderKind<Content>,
    private readonly locks: readonly { release(): Promise<void> }[],
    private current: Content | undefined,
  ) {}

  /**
   * Creates the folder if it is missing. A new folder has no marker until `write`. Throws FolderError. Then
   * nothing was changed, except that an existing Holdfast folder may have got a lock.
   */
  static async open<Content extends object>(
    path: string,
    kind: FolderKind<Content>,
  ): Promise<MarkedFolder<Content>> {
    await provide(path).catch((cause: unknown) => {
      throw unwritable(path, cause);
    });
    // This lock only excludes processes in the same network namespace, but changes nothing in the folder.
    const locks: { release(): Promise<void> }[] = [await FolderLock.acquire(path)];
    try {
      await readMarker(path, kind);
      const owner = await OwnerSocket.acquire(path);
      if (owner) locks.push(owner);
      // Read again, because another process may have written the marker before the lock was taken.
      return new MarkedFolder(path, kind, locks, await readMarker(path, kind));
    } catch (error) {
      await releaseAll(locks);
      throw error;
    }
  }

  /** Reads the marker without locking the folder. Undefined if the folder is new. Throws FolderError. */
  static async look<Content extends object>(
    path: string,
    kind: FolderKind<Content>,
  ): Promise<Content | undefined> {
    return readMarker(path, kind);
  }

  /** The format that a folder's marker names, in any version. Undefined without a readable marker. */
  static async formatOf(path: string): Promise<string | undefined> {
    try {
      return header.parse(JSON.parse(await readFile(join(path, markerName), 'utf8'))).format;
    } catch {
      return undefined;
    }
  }

  /** The marker's fields. Undefined in a new folder. */
  get content(): Content | undefined {
    return this.current;
  }

  /**
   * Replaces the marker atomically. The new marker, and the names of all files in the folder, are durable
   * afterwards. Throws FolderError UNWRITABLE.
   */
  async write(content: Content): Promise<void> {
    const { format, version } = this.kind;
    try {
      await chmod(this.path, 0o700);
      const temporary = join(this.path, temporaryName);
      const file = await open(temporary, 'w', 0o600);
      try {
        await file.writeFile(`${JSON.stringify({ format, version, ...content })}\n`);
        await file.sync();
      } finally {
        await file.close();
      }
      await rename(temporary, join(this.path, markerName));
      await syncFolder(this.path);
    } catch (cause) {
      throw unwritable(this.path, cause);
    }
    this.current = content;
  }

  async close(): Promise<void> {
    await releaseAll(this.locks);
  }
}

/** Whether a folder has no content but its lock and empty volumes. Throws errors of the file system. */
export async function isUnused(path: string): Promise<boolean> {
  const used: string[] = [];
  for (const name of await listFolder(path)) {
    const inside = mountPoints.includes(name)
      ? await listFolder(join(path, name)).catch(() => undefined)
      : undefined;
    // An interrupted first start leaves the temporary file.
    if (name !== temporaryName && inside?.length !== 0) used.push(name);
  }
  return OwnerSocket.leftAll(path, used);
}

async function releaseAll(locks: readonly { release(): Promise<void> }[]): Promise<void> {
  await Promise.all(locks.map((lock) => lock.release()));
}

/** Creates the folder durably. That requires syncing its parent folder. */
async function provide(path: string): Promise<void> {
  const made = await makeFolder(resolve(path));
  if (made === undefined) return;
  for (let folder = resolve(path); ; folder = dirname(folder)) {
    await syncFolder(dirname(folder));
    if (folder === resolve(made)) return;
  }
}

function unwritable(path: string, cause: unknown): FolderError {
  const { code } = cause as NodeJS.ErrnoException;
  const isFile = code === 'EEXIST' || code === 'ENOTDIR';
  const message = errorMessage(cause);
  const advice = isForeign(cause) ? '. If it belongs to another user, change its owner with chown -R.' : '';
  const reason = isFile ? 'part of the path is a file, not a folder' : message + advice;
  return new FolderError('UNWRITABLE', `data folder ${path} cannot be written: ${reason}`, { cause });
}

async function readMarker<Content extends object>(
  path: string,
  kind: FolderKind<Content>,
): Promise<Content | undefined> {
  const unused = await isUnused(path).catch((cause: unknown) => {
    throw unwritable(path, cause);
  });
  if (unused) return undefined;
  const foreign = (cause?: unknown) =>
    new FolderError(
      'FOREIGN',
      `data folder ${path} contains something other than ${kind.noun}. Choose another folder.`,
      { cause },
    );
  try {
    const marker: unknown = JSON.parse(await readFile(join(path, markerName), 'utf8'));
    const { format, version } = header.parse(marker);
    if (format !== kind.format) throw foreign();
    if (version > kind.version) {
      throw new FolderError(
        'VERSION',
        `data folder ${path} was created by a newer version of Holdfast. Use that version or a later one.`,
      );
    }
    return kind.content.parse(marker);
  } catch (cause) {
    throw cause instanceof FolderError ? cause : foreign(cause);
  }
}
