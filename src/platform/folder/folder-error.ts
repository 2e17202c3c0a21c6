export type FolderErrorCode =
  /** Another process uses the folder. */
  | 'IN_USE'
  /** The folder is missing or empty, and must not be created. */
  | 'MISSING'
  /** The folder belongs to something else than Holdfast, or to another node. */
  | 'FOREIGN'
  /** The folder can't be created or written. */
  | 'UNWRITABLE'
  /** A newer program has created the folder. */
  | 'VERSION'
  /** The data in the folder can't be opened. */
  | 'DAMAGED';

/** Why a data folder can't be opened, in one line. Only the folder's lock may have been changed. */
export class FolderError extends Error {
  override readonly name = 'FolderError';

  constructor(
    readonly code: FolderErrorCode,
    message: string,
    options?: { cause?: unknown },
  ) {
    super(message, options);
  }
}

export function folderInUse(folder: string, cause?: unknown): FolderError {
  const message = `data folder ${folder} is in use by another server. Stop that server first.`;
  return new FolderError('IN_USE', message, { cause });
}

export function folderNotLocked(folder: string, reason: string, cause: unknown): FolderError {
  return new FolderError('UNWRITABLE', `data folder ${folder} cannot be locked: ${reason}`, { cause });
}

/** EPERM and EACCES, as LMDB and as Node.js tell them. */
const foreign = new Set<unknown>([1, 13, 'EPERM', 'EACCES']);
export const notOwn =
  'it belongs to another user. Use chown -R to give the whole folder to the user who runs the server.';

/** Whether an error says that a file belongs to another user. */
export function isForeign(error: unknown): boolean {
  return foreign.has((error as { readonly code?: unknown }).code);
}
