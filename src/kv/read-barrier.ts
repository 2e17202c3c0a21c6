// A call's first read is linearizable: its barrier. The later reads ask the node's own replica for at least the
// barrier's revision. docs/decisions/read-barrier.md has the rules for work that calls share.
import { AsyncLocalStorage } from 'node:async_hooks';
import { StoreError } from './store-error.js';
import type {
  CallOptions,
  ChangeBatch,
  Commit,
  CommitResult,
  KeyRange,
  ReadOptions,
  ReadRequest,
  Revision,
  Snapshot,
  Store,
} from './store.js';

/** A reset replaces the object, so that a request that began before the reset cannot pass the new barrier. */
type Barrier = {
  passed: boolean;
  /** The linearizable read in flight. Resolves with its error if the reads that wait for it would fail too. */
  pending?: Promise<StoreError | undefined> | undefined;
};

type Scope = {
  barrier: Barrier;
  /** The call's reads include this revision. */
  revision: Revision;
  ended: boolean;
};

/** Created with the first `BarrierStore`, because tracking slows down every promise of the process. */
let scopes: AsyncLocalStorage<Scope | undefined> | undefined;

function currentScope(): Scope | undefined {
  const scope = scopes?.getStore();
  return scope?.ended ? undefined : scope;
}

/**
 * Runs `work` as a new call, also within another call. Its reads include every commit that was acknowledged before
 * now, and its own commits. Once `work` has settled, the timers and promises that it leaves read linearizably.
 */
export function withReadBarrier<T>(work: () => Promise<T>): Promise<T> {
  if (!scopes) return work();
  const scope: Scope = { barrier: { passed: false }, revision: 0, ended: false };
  return scopes.run(scope, async () => {
    try {
      return await work();
    } finally {
      scope.ended = true;
    }
  });
}

/** Runs `work` in no call: each of its reads is linearizable. */
export function outsideCall<T>(work: () => T): T {
  return scopes ? scopes.run(undefined, work) : work();
}

/** Makes the current call's later reads include this revision. It does not replace the barrier. */
export function observeRevision(revision: Revision): void {
  const scope = currentScope();
  if (scope && revision > scope.revision) scope.revision = revision;
}

/** Makes the current call's next read take a new barrier. */
export function resetBarrier(): void {
  const scope = currentScope();
  if (scope) scope.barrier = { passed: false };
}

/** Passes at most one read of each call to `store` without `atLeast`. Outside calls it changes nothing. */
export class BarrierStore implements Store {
  /**
   * The highest revision that this node has read, committed or received from the feed. Reads after a barrier include
   * it, so that a call with an old barrier cannot refill a cache with what the node has already invalidated.
   */
  private latest: Revision = 0;

  constructor(private readonly store: Store) {
    scopes ??= new AsyncLocalStorage();
  }

  async read(requests: readonly ReadRequest[], options?: ReadOptions): Promise<Snapshot> {
    const scope = currentScope();
    while (scope && options?.atLeast === undefined && !scope.barrier.passed) {
      if (!scope.barrier.pending) return this.takeBarrier(scope.barrier, requests, options);
      const error = await scope.barrier.pending;
      if (error) throw error;
    }
    const snapshot = await this.store.read(requests, scope ? this.local(scope, options) : options);
    this.advance(snapshot.revision);
    return snapshot;
  }

  async count(range: KeyRange, options?: ReadOptions): Promise<number> {
    const scope = currentScope();
    if (!scope) return this.store.count(range, options);
    // A count has no revision, so it cannot be the barrier.
    if (options?.atLeast === undefined && !scope.barrier.passed) await this.read([], options);
    return this.store.count(range, this.local(scope, options));
  }

  async commit(commit: Commit, options?: CallOptions): Promise<CommitResult> {
    const barrier = currentScope()?.barrier;
    try {
      const result = await this.store.commit(commit, options);
      if (result.revision === undefined) resetBarrier();
      else {
        this.advance(result.revision);
        observeRevision(result.revision);
        // A commit is ordered after all that were acknowledged before it began, just as a linearizable read is.
        if (barrier) barrier.passed = true;
      }
      return result;
    } catch (error) {
      if (error instanceof StoreError && error.code === 'UNKNOWN_OUTCOME') resetBarrier();
      throw error;
    }
  }

  async *changes(after: Revision, options?: CallOptions): AsyncGenerator<ChangeBatch> {
    for await (const batch of this.store.changes(after, options)) {
      this.advance(batch.revision);
      yield batch;
    }
  }

  close(): Promise<void> {
    return this.store.close();
  }

  private takeBarrier(
    barrier: Barrier,
    requests: readonly ReadRequest[],
    options: ReadOptions | undefined,
  ): Promise<Snapshot> {
    const reading = this.store.read(requests, options);
    barrier.pending = reading.then(
      ({ revision }) => {
        this.advance(revision);
        barrier.passed = true;
        return undefined;
      },
      (error: unknown) => {
        barrier.pending = undefined;
        return error instanceof StoreError && error.retryable && !options?.signal?.aborted ? error : undefined;
      },
    );
    return reading;
  }

  private local(scope: Scope, options: ReadOptions | undefined): ReadOptions {
    return { ...options, atLeast: Math.max(scope.revision, options?.atLeast ?? this.latest) };
  }

  private advance(revision: Revision): void {
    if (revision > this.latest) this.latest = revision;
  }
}
