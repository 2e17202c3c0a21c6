import { StoreError } from '../../src/storage/kv/store-error.js';
import type {
  ChangeBatch,
  Check,
  Commit,
  CommitResult,
  KeyRange,
  ReadOptions,
  ReadRequest,
  RequestOptions,
  Snapshot,
  Store,
} from '../../src/storage/kv/store.js';
import { validateCommit, validateRange, validateRead } from '../../src/storage/kv/validate.js';
import type { Revisions } from './revisions.js';

export type StoreCall = {
  readonly kind: 'read' | 'commit';
  readonly rows: readonly ReadRequest[];
  readonly checks?: readonly Check[];
};

/** What lies between a node and the data. */
export interface StoreLink {
  /** Throws StoreError, before or after `execute`. */
  request<T>(call: StoreCall, execute: () => T): Promise<T>;
  /** Milliseconds by which the replica is behind right now. */
  lag(): number;
  /** Resolves when the feed has a commit of this time. Throws COMPACTED. */
  follow(commitTime: number): Promise<void>;
}

/** One node's view of the data, which is as stale as the store port allows. */
export class Replica implements Store {
  private applied: number;
  private isClosed = false;

  constructor(
    private readonly data: Revisions,
    private readonly link: StoreLink,
  ) {
    this.applied = data.revision;
  }

  async read(requests: readonly ReadRequest[], options?: ReadOptions): Promise<Snapshot> {
    this.requireOpen(options);
    validateRead(requests);
    return this.link.request({ kind: 'read', rows: requests }, () =>
      this.data.read(requests, this.revisionFor(options)),
    );
  }

  async count(range: KeyRange, options?: ReadOptions): Promise<number> {
    this.requireOpen(options);
    validateRange(range);
    return this.link.request(
      { kind: 'read', rows: [range] },
      () => this.data.keys(range, this.revisionFor(options)).length,
    );
  }

  async commit(commit: Commit, options?: RequestOptions): Promise<CommitResult> {
    this.requireOpen(options);
    validateCommit(commit);
    const share = Number(commit.reserve ?? 0);
    if (share < 1 && this.data.reserveUsed >= share)
      throw new StoreError('OUT_OF_SPACE', 'the store is full');
    const { writes: rows, checks } = commit;
    return this.link.request({ kind: 'commit', rows, checks }, () => this.data.commit(commit));
  }

  async *changes(after: number, { signal }: RequestOptions = {}): AsyncGenerator<ChangeBatch> {
    signal?.addEventListener('abort', () => this.wakeFeeds());
    for (let revision = after; !signal?.aborted;) {
      this.requireOpen();
      const next = this.data.log[revision];
      if (!next) {
        await new Promise<void>((resolve) => this.data.waiting.push(resolve));
        continue;
      }
      await this.link.follow(next.time);
      revision += 1;
      this.applied = Math.max(this.applied, revision);
      yield next.batch;
    }
  }

  close(): Promise<void> {
    this.isClosed = true;
    this.wakeFeeds();
    return Promise.resolve();
  }

  private revisionFor(options: ReadOptions | undefined): number {
    const { log, revision } = this.data;
    const horizon = performance.now() - this.link.lag();
    this.applied = Math.max(this.applied, Math.min(options?.atLeast ?? Infinity, revision));
    while ((log[this.applied]?.time ?? Infinity) <= horizon) this.applied += 1;
    return this.applied;
  }

  private wakeFeeds(): void {
    for (const wake of this.data.waiting.splice(0)) wake();
  }

  private requireOpen(options?: RequestOptions): void {
    if (this.isClosed) throw new StoreError('CLOSED', 'the store is closed');
    if (options?.signal?.aborted) throw new StoreError('UNAVAILABLE', 'the request was canceled');
  }
}
