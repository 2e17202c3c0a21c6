import { FolderError } from '../../platform/folder/folder-error.js';
import { FolderLock } from '../../platform/folder/folder-lock.js';

/** Each process that reads a database takes one of these locks. */
const lockNames = ['reading', ...Array.from({ length: 7 }, (_, i) => `reading-${i + 2}`)];

/** Keeps a database from being replaced by a copy while it is read. Throws FolderError IN_USE. */
export async function lockToRead(folder: string): Promise<FolderLock> {
  let inUse: FolderError | undefined;
  for (const name of lockNames) {
    try {
      return await FolderLock.acquire(folder, name);
    } catch (error) {
      inUse = asInUse(error);
    }
  }
  const message = `data folder ${folder} is being read by ${lockNames.length} backups or exports, or its server is rewriting the database. Try again later.`;
  throw new FolderError('IN_USE', message, { cause: inUse });
}

/** Keeps others from reading a database. Undefined if somebody is reading it. */
export async function lockReadersOut(folder: string): Promise<Pick<FolderLock, 'release'> | undefined> {
  const locks: FolderLock[] = [];
  const release = async () => {
    for (const lock of locks) await lock.release();
  };
  try {
    for (const name of lockNames) locks.push(await FolderLock.acquire(folder, name));
    return { release };
  } catch (error) {
    await release();
    asInUse(error);
    return undefined;
  }
}

function asInUse(error: unknown): FolderError {
  if (!(error instanceof FolderError) || error.code !== 'IN_USE') throw error;
  return error;
}
