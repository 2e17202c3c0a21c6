/** Entries are sorted by their keys, as unsigned bytes. A shorter key comes before its extensions. */
export type Key = Uint8Array;

/** All keys k with start <= k < end. */
export type KeyRange = { readonly start: Key; readonly end: Key };

/**
 * The number of a commit. It is higher than that of every commit acknowledged before this one began.
 * Concurrent commits of different keys can share a number, and a commit that changes nothing can have that of
 * the commit before it. A safe integer. 0 is before the first commit.
 */
export type Revision = number;

export type Entry = {
  readonly key: Key;
  readonly value: Uint8Array;
  /** Revision of the commit that wrote this value. */
  readonly revision: Revision;
};

/** An entry that is not stored yet. */
export type NewEntry = Pick<Entry, 'key' | 'value'>;

export type ReadRange = KeyRange & {
  /** Maximum number of entries. Default and maximum: `limits.readEntries`. */
  readonly limit?: number;
  /**
   * Returns entries from the end of the range to its start. Can cost as much as reading the whole range, even
   * with a limit. Default: false.
   */
  readonly reverse?: boolean;
};

/** One key or a range of keys. */
export type ReadRequest = { readonly key: Key } | ReadRange;

export type Snapshot = {
  /** The snapshot contains all commits up to this revision and no later ones. */
  readonly revision: Revision;
  /** One list for each request, in the same order. */
  readonly results: readonly (readonly Entry[])[];
};

/** Requires that the key still has this revision, or with null that it does not exist. */
export type Check = { readonly key: Key; readonly revision: Revision | null };

export type Put = {
  readonly type: 'put';
  readonly key: Key;
  readonly value: Uint8Array;
  /** Also erases the key's old value from the disk, as deletions do. Default: false. */
  readonly erase?: boolean;
};

export type Write =
  | Put
  | { readonly type: 'delete'; readonly key: Key }
  | ({ readonly type: 'deleteRange' } & KeyRange);

export type Commit = {
  readonly checks: readonly Check[];
  readonly writes: readonly Write[];
  /**
   * Allows the commit to use the space that a full store has in reserve. A number from 0 to 1 allows it only until that share
   * of the reserve is used, by whichever commits. Default: false.
   */
  readonly reserve?: boolean | number;
  /** Nobody is held up by this commit, so a busy store may delay it briefly, to write it with others. Default: false. */
  readonly canWait?: boolean;
};

export type CommitResult =
  | { readonly ok: true; readonly revision: Revision }
  | {
      readonly ok: false;
      /** If known: a revision that includes what made the check fail, and every commit acknowledged before the call. */
      readonly revision?: Revision;
    };

export type Change =
  | { readonly type: 'put'; readonly key: Key; readonly value: Uint8Array }
  | { readonly type: 'delete'; readonly key: Key };

/** All changes of one revision, sorted by key. Deleting a range appears as one deletion for each of its keys. */
export type ChangeBatch = { readonly revision: Revision; readonly changes: readonly Change[] };

export type RequestOptions = {
  /** Ends the wait, but not the commit, whose outcome is unknown then. */
  readonly signal?: AbortSignal;
};

export type ReadOptions = RequestOptions & {
  /**
   * Allows an older snapshot, if it contains all commits up to this revision. This can be faster, and is safe
   * if a later commit checks the values that were read. Default: every commit acknowledged before the call.
   */
  readonly atLeast?: Revision;
  /**
   * Returns values without a checksum only if a second node has the same, and throws `UNAVAILABLE` otherwise. A store
   * without other nodes ignores this. Default: false.
   */
  readonly confirm?: boolean;
};

/**
 * An ordered map from keys to values, both bytes, with optimistic transactions and a feed of changes. Every
 * adapter passes the tests in `contract/`. All methods throw `StoreError`, whose codes are described there.
 */
export interface Store {
  /** Reads from one snapshot, which contains every commit acknowledged before the call, or up to `atLeast`. */
  read(requests: readonly ReadRequest[], options?: ReadOptions): Promise<Snapshot>;
  /** Number of keys in the range at some moment during the call, or at `atLeast` or later. */
  count(range: KeyRange, options?: ReadOptions): Promise<number>;
  /**
   * Applies all writes in their order if all checks succeed, otherwise none. Resolves once the writes are
   * durable. A failed check is a return value. Throws `UNKNOWN_OUTCOME` if the commit may or may not have
   * been applied: read before you try again.
   */
  commit(commit: Commit, options?: RequestOptions): Promise<CommitResult>;
  /**
   * Yields each revision after `after` once, in order, when it is durable. Ends when the signal aborts.
   * Throws `COMPACTED` if commits after `after` are no longer available, or if the reader is slower than the
   * adapter's buffer allows.
   */
  changes(after: Revision, options?: RequestOptions): AsyncIterable<ChangeBatch>;
  /** Waits for running calls, then releases all resources. Idempotent. */
  close(): Promise<void>;
}

/** Is told about each batch of commits that a store has written. */
export type BatchObserver = (batch: { readonly commits: number; readonly milliseconds: number }) => void;
