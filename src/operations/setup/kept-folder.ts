import { lstat, rename, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { etcdFolder } from '../../cluster/etcd-supervisor/member-flags.js';
import { NodeFolder } from '../../cluster/etcd-supervisor/node-folder.js';
import { FolderError } from '../../platform/folder/folder-error.js';
import { giveToOwner } from '../../platform/folder/give-to-owner.js';
import { makeFolder } from '../../platform/folder/make-folder.js';
import { syncFolder } from '../../platform/folder/sync-folder.js';
import { filesFolder } from '../../node/blobs/files-folder.js';
import { StartError } from '../../process/start-error.js';

const archiveName = 'before-recovery';

/** Where the folder of an abandoned cluster's node is kept. No node starts from a folder that is not named after it. */
export function keptPath(folder: string, now: number): string {
  const time = new Date(now).toISOString().replaceAll(/[-:]|\.\d+/g, '');
  return join(dirname(folder), archiveName, `${basename(folder)}-${time}`);
}

export async function keepFolder(folder: string, kept: string): Promise<void> {
  await makeFolder(dirname(kept));
  await rename(folder, kept);
  await syncFolder(dirname(kept));
  await syncFolder(dirname(folder));
  await giveToOwner(dirname(folder), archiveName);
}

/** At the next boot, a volume with old data would be mounted over the new node's. Throws StartError. */
export async function requireMovable(folder: string): Promise<void> {
  const { dev } = await stat(dirname(folder));
  for (const path of [folder, join(folder, etcdFolder), join(folder, filesFolder)]) {
    const found = await lstat(path).catch(() => undefined);
    if (found && (found.dev !== dev || found.isSymbolicLink()))
      throw new StartError(
        `${path} is a symbolic link or a separate volume, so it cannot be moved aside. ` +
          `Copy ${folder} into a new folder with "cp -aL", and set "server_data" to the new folder.`,
      );
  }
}

/** Keeps the node from starting until `close`. Throws StartError if it runs. */
export async function lockStopped(folder: string): Promise<{ close(): Promise<void> }> {
  const lock = await NodeFolder.lock(folder).catch((cause: unknown) => {
    if (!(cause instanceof FolderError) || cause.code !== 'IN_USE') throw cause;
    throw stillRuns(folder, cause);
  });
  await giveToOwner(folder);
  return lock;
}

export function stillRuns(folder: string, cause?: unknown): StartError {
  return new StartError(`${basename(folder)} is still running. Stop it, then run this command again.`, {
    cause,
  });
}
