export type RepositoryErrorCode =
  /** A key file or a recipient cannot be used. */
  | 'BAD_KEY'
  /** The data is encrypted to other keys. */
  | 'WRONG_KEY'
  | 'DAMAGED'
  /** A file is intact, but belongs under another name. */
  | 'SWAPPED'
  | 'TRUNCATED'
  | 'MISSING'
  /** A newer program wrote the snapshot. */
  | 'NEWER'
  | 'NO_SNAPSHOT'
  /** Several services have written to the target, so the operator has to name a snapshot. */
  | 'AMBIGUOUS'
  /** The folder or the bucket fails. This says nothing about the data in it. */
  | 'TARGET'
  /** Another run has taken the place of this one. */
  | 'SUPERSEDED'
  /** A trial restore differs from the backup. */
  | 'MISMATCH';

/** The message is a complete sentence for the operator. After any of these, a command can be repeated. */
export class RepositoryError extends Error {
  override readonly name = 'RepositoryError';

  constructor(
    readonly code: RepositoryErrorCode,
    message: string,
    options?: { cause?: unknown },
  ) {
    super(message, options);
  }
}

/** The target works, but keeps this file, at least for now. */
export class RefusedDelete extends RepositoryError {
  constructor(message: string, options?: { cause?: unknown }) {
    super('TARGET', message, options);
  }
}

/** Whether the error is about a stored file, so that another attempt to read the file would fail too. */
export function isUnreadable(error: unknown): error is RepositoryError {
  return error instanceof RepositoryError && error.code !== 'TARGET';
}
