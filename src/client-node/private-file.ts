import { randomUUID } from 'node:crypto';
import { chmod, open, readFile, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { makeFolder } from '../platform/folder/make-folder.js';
import { syncFolder } from '../platform/folder/sync-folder.js';
import { StateError } from './state-error.js';

/** Returns undefined if there is no such file. Throws StateError. */
export async function readPrivateFile(path: string): Promise<string | undefined> {
  try {
    return await readFile(path, 'utf8');
  } catch (cause) {
    if (isMissing(cause)) return undefined;
    throw fileFailure(path, 'read', cause);
  }
}

/**
 * Writes a file that only its owner can read, in a folder that only its owner can enter. The file is replaced
 * completely or not at all. Resolves once it is on the disk; without `sync`, the operating system decides when. Throws
 * StateError.
 */
export async function writePrivateFile(
  path: string,
  text: string,
  { sync = true }: { readonly sync?: boolean } = {},
): Promise<void> {
  const folder = dirname(path);
  const temporary = `${path}.${randomUUID()}.new`;
  try {
    await makeFolder(folder);
    await chmod(folder, 0o700);
    const file = await open(temporary, 'wx', 0o600);
    try {
      await file.writeFile(text);
      if (sync) await file.sync();
    } finally {
      await file.close();
    }
    await rename(temporary, path);
    if (sync) await syncFolder(folder);
  } catch (cause) {
    await rm(temporary, { force: true });
    throw fileFailure(path, 'written', cause);
  }
}

/** Throws the error that `writePrivateFile` would throw now. Changes nothing. */
export async function requireWritable(path: string): Promise<void> {
  const trial = `${path}.${randomUUID()}.new`;
  try {
    await makeFolder(dirname(path));
    // Not empty, because a full disk still accepts empty files.
    await writeFile(trial, ' '.repeat(1_024), { flag: 'wx', mode: 0o600 });
  } catch (cause) {
    throw fileFailure(path, 'written', cause);
  } finally {
    await rm(trial, { force: true }).catch(() => undefined);
  }
}

/** Removes a file permanently, if it exists. Throws StateError. */
export async function removePrivateFile(path: string): Promise<void> {
  try {
    await rm(path, { force: true });
    await syncFolder(dirname(path));
  } catch (cause) {
    if (isMissing(cause)) return;
    throw fileFailure(path, 'removed', cause);
  }
}

/** The names in a folder; none if it does not exist. Throws StateError. */
export async function namesIn(folder: string): Promise<string[]> {
  try {
    return await readdir(folder);
  } catch (cause) {
    if (isMissing(cause)) return [];
    throw fileFailure(folder, 'read', cause);
  }
}

const reasons: Readonly<Record<string, string>> = {
  ENOSPC: 'the disk is full',
  EDQUOT: 'your disk quota is used up',
  EROFS: 'the disk is read-only',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
};

/** The reason comes first, because a long path would hide it where there is room for one line only. */
export function fileFailure(path: string, what: 'read' | 'written' | 'removed', cause: unknown): StateError {
  const code = (cause as NodeJS.ErrnoException).code ?? '';
  const reason = reasons[code] ?? (cause instanceof Error ? cause.message : String(cause));
  return new StateError(`${reason}: ${path} cannot be ${what}`, { cause });
}

export function isMissing(error: unknown): boolean {
  return (error as NodeJS.ErrnoException).code === 'ENOENT';
}
