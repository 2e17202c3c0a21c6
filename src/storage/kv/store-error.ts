export type StoreErrorCode =
  /** The store is unreachable or has no quorum. Nothing was written. */
  | 'UNAVAILABLE'
  /** The commit may or may not have been applied. */
  | 'UNKNOWN_OUTCOME'
  /** The feed can't continue from this revision, because later commits are missing. */
  | 'COMPACTED'
  /** A key, value, commit or read is malformed or exceeds a limit in `limits.ts`. */
  | 'INVALID'
  /** There is no space for writing. Nothing was written. */
  | 'OUT_OF_SPACE'
  /** The store is closing or closed. Nothing was written. */
  | 'CLOSED'
  /** Stored data is damaged. */
  | 'CORRUPT';

/** The only kind of error that a store throws. */
export class StoreError extends Error {
  override readonly name = 'StoreError';

  constructor(
    readonly code: StoreErrorCode,
    message: string,
    options?: { cause?: unknown },
  ) {
    super(message, options);
  }

  /** Whether it is safe to repeat the same call. */
  get retryable(): boolean {
    return this.code === 'UNAVAILABLE';
  }
}

export function isOutOfSpace(error: unknown): boolean {
  return error instanceof StoreError && error.code === 'OUT_OF_SPACE';
}
