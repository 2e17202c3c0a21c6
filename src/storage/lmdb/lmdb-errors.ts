import { FolderError, isForeign, notOwn } from '../../platform/folder/folder-error.js';
import { errorMessage } from '../../platform/text/error-message.js';
import { StoreError, type StoreErrorCode } from '../kv/store-error.js';
import { DamagedDatabase } from './damaged-database.js';

// lmdb puts the error numbers of LMDB and of the system into `code`.
const codes = new Map<unknown, StoreErrorCode>([
  [-30792, 'OUT_OF_SPACE'], // MDB_MAP_FULL
  [28, 'OUT_OF_SPACE'], // ENOSPC
  [122, 'OUT_OF_SPACE'], // EDQUOT
  [-30796, 'CORRUPT'], // MDB_CORRUPTED
  [-30797, 'CORRUPT'], // MDB_PAGE_NOTFOUND
  [-30795, 'CORRUPT'], // MDB_PANIC
  [-30793, 'CORRUPT'], // MDB_INVALID
]);

/** Whether the database must be opened again (MDB_PANIC). */
export function isUnusable(error: unknown): boolean {
  return (error as { code?: unknown }).code === -30795;
}

/** Converts an error of LMDB to one of the store port. `otherwise`: the code for unknown errors. */
export function toStoreError(cause: unknown, otherwise: StoreErrorCode): StoreError {
  if (cause instanceof StoreError) return cause;
  const error = cause instanceof Error ? cause : new Error(String(cause));
  const code = codes.get((error as { code?: unknown }).code) ?? otherwise;
  return new StoreError(code, `the embedded store failed: ${error.message}`, { cause });
}

/**
 * The same for a failed commit. lmdb provides the cause as a promise that rejects, `commitError`. If nobody
 * handled it, the program would end.
 */
export async function toCommitError(cause: unknown, otherwise: StoreErrorCode): Promise<StoreError> {
  const { commitError } = cause as { readonly commitError?: unknown };
  try {
    await commitError;
    return toStoreError(cause, otherwise);
  } catch (inner) {
    return toStoreError(inner, otherwise);
  }
}

/** Opens a database. Throws FolderError: UNWRITABLE if it belongs to another user, DAMAGED for every other error of LMDB. */
export async function orDamaged<T>(database: string, open: () => T | Promise<T>): Promise<T> {
  try {
    return await open();
  } catch (cause) {
    if (cause instanceof FolderError) throw cause;
    const reason = isForeign(cause) ? notOwn : errorMessage(cause);
    if (codes.get((cause as { code?: unknown }).code) === 'CORRUPT')
      throw new DamagedDatabase(database, reason);
    const message = `the database ${database} cannot be opened: ${reason}`;
    throw new FolderError(isForeign(cause) ? 'UNWRITABLE' : 'DAMAGED', message, { cause });
  }
}
