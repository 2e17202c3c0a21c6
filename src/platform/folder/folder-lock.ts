import { statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FolderError, folderInUse, folderNotLocked } from './folder-error.js';
import { makeFolder } from './make-folder.js';
import { OwnerSocket } from './owner-socket.js';
import { SilentSocket } from './silent-socket.js';

type Release = () => Promise<void>;

/**
 * Reserves a folder for this process until the process ends in any way, and changes nothing in the folder. Node.js
 * has no file locks, so the lock is a socket, which the kernel closes with its process.
 */
export class FolderLock {
  private constructor(readonly release: Release) {}

  /** `purpose`: locks with different purposes are independent. Throws FolderError IN_USE. */
  static async acquire(folder: string, purpose?: string): Promise<FolderLock> {
    const { dev, ino } = statSync(folder);
    const name = `holdfast-${dev}-${ino}${purpose === undefined ? '' : `-${purpose}`}`;
    const lock = process.platform === 'linux' ? lockAbstractAddress : lockTemporaryFolder;
    try {
      return new FolderLock(await lock(name));
    } catch (cause) {
      const { code, message } = cause as NodeJS.ErrnoException;
      const inUse = code === (cause instanceof FolderError ? 'IN_USE' : 'EADDRINUSE');
      throw inUse ? folderInUse(folder, cause) : folderNotLocked(folder, message, cause);
    }
  }
}

/** Excludes the processes in the same network namespace. */
async function lockAbstractAddress(name: string): Promise<Release> {
  const socket = await SilentSocket.listen(`\0${name}`);
  return () => socket.close();
}

/**
 * Excludes the processes of the same user. A socket's file outlives a crash, and two processes that each replace a
 * stale file would both win. `OwnerSocket` takes over without that race.
 */
async function lockTemporaryFolder(name: string): Promise<Release> {
  const path = join(tmpdir(), `${name}-${process.getuid?.() ?? 0}`);
  await makeFolder(path);
  const owner = await OwnerSocket.acquire(path);
  if (!owner) throw new Error(`could not create a socket in ${path}`);
  return () => owner.release();
}
