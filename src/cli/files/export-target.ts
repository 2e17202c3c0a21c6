import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { open, rename, rm, type FileHandle } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { FolderLock } from '../../platform/folder/folder-lock.js';
import { CliError, exitStatus } from '../errors/cli-error.js';

/** Milliseconds in which a failed command reports its error. */
const exitDelay = 500;

/** The destination of an export. */
export interface ExportTarget {
  write(data: string | Uint8Array): Promise<void>;
  /** The export is complete. `check` reads the file before it gets its final name. */
  finish(check?: (path: string) => Promise<void>): Promise<void>;
  /** The export has failed. */
  discard(): Promise<void>;
}

/**
 * `replacesPart`: removes the partial file of a killed run instead of refusing it. Throws CliError if the file exists or
 * cannot be created.
 */
export async function openTarget(path: string, { replacesPart = false } = {}): Promise<ExportTarget> {
  if (path === '-') return new StandardOutput();
  refuseExisting(path);
  const lock = replacesPart ? await lockName(path) : undefined;
  try {
    if (lock) await rm(partOf(path), { force: true }).catch(() => undefined);
    return await ExportFile.create(path, lock);
  } catch (error) {
    await lock?.release();
    throw error;
  }
}

/** Undefined if another run has the name, or the folder cannot be locked. Creating the file then reports why. */
async function lockName(path: string): Promise<FolderLock | undefined> {
  const purpose = createHash('sha256').update(basename(path)).digest('hex').slice(0, 16);
  return FolderLock.acquire(dirname(path), purpose).catch(() => undefined);
}

/** A file that gets its final name only when it is complete and on the disk. Only its owner can read it. */
class ExportFile implements ExportTarget {
  private constructor(
    private readonly path: string,
    private readonly file: FileHandle,
    private readonly lock: FolderLock | undefined,
  ) {}

  static async create(path: string, lock: FolderLock | undefined): Promise<ExportFile> {
    const file = await open(partOf(path), 'wx', 0o600).catch((cause: unknown) => {
      const taken = (cause as NodeJS.ErrnoException).code === 'EEXIST';
      throw taken
        ? new CliError(
            exitStatus.refused,
            `${partOf(path)} already exists. Another command is still writing it, or was interrupted. If that command is no longer running, delete the file.`,
          )
        : unwritable(path, cause);
    });
    return new ExportFile(path, file, lock);
  }

  async write(data: string | Uint8Array): Promise<void> {
    await this.file.writeFile(data).catch((cause: unknown) => {
      throw unwritable(this.path, cause);
    });
  }

  async finish(check?: (path: string) => Promise<void>): Promise<void> {
    try {
      await this.file.sync();
      await this.file.close();
    } catch (cause) {
      throw unwritable(this.path, cause);
    }
    await check?.(partOf(this.path));
    try {
      refuseExisting(this.path);
      await rename(partOf(this.path), this.path);
      const folder = await open(dirname(this.path));
      await folder.sync();
      await folder.close();
      await this.lock?.release();
    } catch (cause) {
      throw cause instanceof CliError ? cause : unwritable(this.path, cause);
    }
  }

  async discard(): Promise<void> {
    await this.file.close().catch(() => undefined);
    await rm(partOf(this.path), { force: true });
    await this.lock?.release();
  }
}

class StandardOutput implements ExportTarget {
  constructor() {
    // Other commands end quietly when their reader closes the pipe. For an export, this is an error.
    process.stdout.removeAllListeners('error').on('error', () => undefined);
  }

  async write(data: string | Uint8Array): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      process.stdout.write(data, (cause) => {
        if (cause) reject(unwritable('standard output', cause));
        else resolve();
      });
    });
  }

  async finish(): Promise<void> {
    // Everything was delivered by `write`.
  }

  async discard(): Promise<void> {
    // A missing last line shows that the export is incomplete. A write that nobody reads would keep the process alive.
    if (process.stdout.writableLength > 0) setTimeout(() => process.exit(), exitDelay).unref();
    return Promise.resolve();
  }
}

function partOf(path: string): string {
  return `${path}.part`;
}

function refuseExisting(path: string): void {
  if (existsSync(path)) {
    throw new CliError(exitStatus.refused, `${path} already exists. Choose another name.`);
  }
}

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'the folder does not exist',
  EACCES: 'permission denied',
  EPIPE: 'the pipe was closed',
  ENOSPC: 'the disk is full',
};

function unwritable(name: string, cause: unknown): CliError {
  const { code = '', message } = cause as NodeJS.ErrnoException;
  const reason = reasons[code] ?? message;
  return new CliError(exitStatus.refused, `${name} cannot be written: ${reason}`, { cause });
}
