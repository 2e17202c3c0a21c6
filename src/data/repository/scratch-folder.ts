import { lstat, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { FolderLock } from '../../platform/folder/folder-lock.js';
import { sha256 } from './bytes.js';
import { RepositoryError } from './repository-error.js';

/** This file is created once the folder is locked. */
const mark = 'scratch';

/** Runs `use` with a private folder in `parent`. Removes it afterwards, and those of killed runs before. */
export async function withScratchFolder<T>(parent: string, use: (folder: string) => Promise<T>): Promise<T> {
  // Locks do not reach other machines that share the parent.
  const prefix = `holdfast-verify-${sha256(hostname()).slice(0, 8)}-`;
  for (const name of await readdir(parent).catch(() => []))
    if (name.startsWith(prefix)) await removeAbandoned(join(parent, name)).catch(() => undefined);
  const folder = await mkdtemp(join(parent, prefix)).catch((cause: unknown) => {
    throw new RepositoryError('TARGET', `could not create a temporary folder in ${parent}`, { cause });
  });
  let lock: FolderLock | undefined;
  try {
    lock = await FolderLock.acquire(folder, mark);
    await writeFile(join(folder, mark), '');
    return await use(folder);
  } finally {
    await lock?.release();
    await rm(folder, { recursive: true, force: true });
  }
}

/** Throws if the folder is in use, or has no mark. */
async function removeAbandoned(folder: string): Promise<void> {
  if ((await lstat(folder)).uid !== process.getuid?.()) return;
  await lstat(join(folder, mark));
  await (await FolderLock.acquire(folder, mark)).release();
  await rm(folder, { recursive: true, force: true });
}
