// An operator may keep backups of their own in the folder of the daily snapshots, or have had a folder of that name before.
import { existsSync } from 'node:fs';
import { rm, rmdir } from 'node:fs/promises';
import { join } from 'node:path';

/**
 * The private key of the daily snapshots in a data folder. It lies beside them, so that a restore needs nothing else. The
 * folder's permissions protect them, as they protect the database.
 */
export const localKeyFile = 'local-key.txt';

/** Only daily snapshots have a key beside them. It is written first and removed last. */
export function hasLocalSnapshots(folder: string): boolean {
  return existsSync(join(folder, localKeyFile));
}

/** Removes the daily snapshots and their key, and nothing else. Throws errors of the file system. */
export async function removeLocalSnapshots(folder: string): Promise<void> {
  if (!hasLocalSnapshots(folder)) return;
  // Manifests first, so that an interruption leaves no snapshot that only seems to be there.
  for (const name of ['snapshots', 'objects', 'runs', localKeyFile])
    await rm(join(folder, name), { recursive: true, force: true });
  // The folder stays if it has other files, or is a mounted volume.
  await rmdir(folder).catch(() => undefined);
}
