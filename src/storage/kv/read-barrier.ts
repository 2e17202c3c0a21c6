// A call's first read is linearizable: its barrier. The later reads ask the node's own replica for at least the
// barrier's revision. docs/development/design/requests.md#the-read-barrier has the rules for work that calls share.
import { mapChanges } from './map-changes.js';
import { PromiseContext } from './promise-context.js';
import { StoreError } from './store-error.js';
import type {
  RequestOptions,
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

type Scope = {
  /** The value of `arrivals` with this call. A quorum operation that begins at this value or later is its barrier. */
  arrival: number;
  /** The call's linearizable read, while it is in flight. */
  pending: Promise<Snapshot> | undefined;
  /** The call's reads include this revision. */
  revision: Revision;
  ended: boolean;
};

/** Runs work in a scope. Once the work has settled, the promises that it leaves read linearizably. */
export type ScopeRunner = <T>(work: () => Promise<T>) => Promise<T>;

/** Counts calls, to tell without a clock whether an operation began after a call arrived. */
let arrivals = 0;

/** Created with the first `BarrierStore`, because tracking slows down every promise of the process. */
let scopes: PromiseContext<Scope> | undefined;

/** Ends the tracking until the next `BarrierStore` is created. All reads are linearizable meanwhile. */
export function disableScopes(): void {
  scopes?.disable();
  scopes = undefined;
}

function currentScope(): Scope | undefined {
  const scope = scopes?.current;
  return scope?.ended ? undefined : scope;
}

function runScope<T>(arrival: number, revision: Revision, work: () => Promise<T>): Promise<T> {
  if (!scopes) return work();
  const scope: Scope = { arrival, pending: undefined, revision, ended: false };
  return scopes.run(scope, async () => {
    try {
      return await work();
    } finally {
      scope.ended = true;
    }
  });
}

/**
 * Runs `work` as a new call, also within another call. Its reads include every commit that was acknowledged before
 * now, and its own commits.
 */
export const withReadBarrier: ScopeRunner = (work) => runScope((arrivals += 1), 0, work);

/**
 * For work that follows the feed. Its reads need no quorum. They include all that this node has read, committed or
 * received from the feed, but can miss what another node has just acknowledged.
 */
export const withLocalReads: ScopeRunner = (work) => runScope(0, 0, work);

/** For a part of the current call that runs after its scope has ended, such as the start of a stream. */
export function continueRequest(): ScopeRunner {
  const scope = currentScope();
  return scope ? (work) => runScope(scope.arrival, scope.revision, work) : withReadBarrier;
}

/** For a queue that serves many calls. Its work needs no quorum read if the newest of them has its barrier. */
export class SharedBarrier {
  private arrival = 0;
  private revision: Revision = 0;

  /** Makes later runs read all that the current call would. Work outside a call joins as a new call. */
  join(): void {
    const scope = currentScope();
    const arrival = scope && scope.arrival > 0 ? scope.arrival : (arrivals += 1);
    this.arrival = Math.max(this.arrival, arrival);
    this.revision = Math.max(this.revision, scope?.revision ?? 0);
  }

  run<T>(work: () => Promise<T>): Promise<T> {
    return runScope(this.arrival, this.revision, work);
  }
}

/** Runs `work` in no call: each of its reads is linearizable. */
export function outsideRequest<T>(work: () => T): T {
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
  if (!scope) return;
  scope.arrival = arrivals += 1;
  scope.pending = undefined;
}

/** Passes at most one read of each call to `store` without `atLeast`. Outside calls it changes nothing. */
export class BarrierStore implements Store {
  /**
   * The highest revision that this node has read, committed or received from the feed. Reads after a barrier include
   * it, so that a call with an old barrier cannot refill a cache with what the node has already invalidated.
   */
  private latest: Revision = 0;
  /** Calls up to this arrival have their barrier: `latest` includes all that was acknowledged before them. */
  private confirmed = 0;

  constructor(private readonly store: Store) {
    scopes ??= new PromiseContext();
  }

  async read(requests: readonly ReadRequest[], options?: ReadOptions): Promise<Snapshot> {
    const scope = currentScope();
    if (!scope) return this.readStore(requests, options);
    while (this.needsBarrier(scope, options)) {
      // A read that can be aborted or needs a second node neither waits for others nor makes them wait.
      if (options?.signal || options?.confirm) return this.readStore(requests, options);
      if (!scope.pending) return this.takeBarrier(scope, requests);
      await scope.pending.catch((error: unknown) => {
        // One attempt after the other would delay the refusal (G9). Other errors concern only that read.
        if (error instanceof StoreError && error.retryable) throw error;
      });
    }
    return this.readStore(requests, this.local(scope, options));
  }

  async count(range: KeyRange, options?: ReadOptions): Promise<number> {
    const scope = currentScope();
    if (!scope) return this.store.count(range, options);
    // A count has no revision, so it cannot be the barrier.
    if (this.needsBarrier(scope, options)) await this.read([], options);
    return this.store.count(range, this.local(scope, options));
  }

  async commit(commit: Commit, options?: RequestOptions): Promise<CommitResult> {
    const arrived = arrivals;
    try {
      const result = await this.store.commit(commit, options);
      if (result.revision === undefined) resetBarrier();
      else {
        // A commit is ordered after all that were acknowledged before it began, just as a linearizable read is.
        this.advance(result.revision, arrived);
        observeRevision(result.revision);
      }
      return result;
    } catch (error) {
      if (error instanceof StoreError && error.code === 'UNKNOWN_OUTCOME') resetBarrier();
      throw error;
    }
  }

  changes(after: Revision, options?: RequestOptions): AsyncIterable<ChangeBatch> {
    return mapChanges(this.store.changes(after, options), (batch) => {
      this.advance(batch.revision);
      return batch;
    });
  }

  close(): Promise<void> {
    return this.store.close();
  }

  private needsBarrier(scope: Scope, options: ReadOptions | undefined): boolean {
    return options?.atLeast === undefined && scope.arrival > this.confirmed;
  }

  private async takeBarrier(scope: Scope, requests: readonly ReadRequest[]): Promise<Snapshot> {
    const reading = this.readStore(requests, undefined);
    scope.pending = reading;
    try {
      return await reading;
    } finally {
      if (scope.pending === reading) scope.pending = undefined;
    }
  }

  private async readStore(
    requests: readonly ReadRequest[],
    options: ReadOptions | undefined,
  ): Promise<Snapshot> {
    const arrived = options?.atLeast === undefined ? arrivals : 0;
    const snapshot = await this.store.read(requests, options);
    this.advance(snapshot.revision, arrived);
    return snapshot;
  }

  private local(scope: Scope, options: ReadOptions | undefined): ReadOptions {
    return { ...options, atLeast: Math.max(scope.revision, options?.atLeast ?? this.latest) };
  }

  /** `arrived`: for a quorum operation, the value of `arrivals` when it began. */
  private advance(revision: Revision, arrived = 0): void {
    if (arrived > this.confirmed) this.confirmed = arrived;
    if (revision > this.latest) this.latest = revision;
  }
}
