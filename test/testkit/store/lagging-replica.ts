import type { Chat } from '../../../src/features/create-chat.js';
import { withReadBarrier } from '../../../src/storage/kv/read-barrier.js';
import { StoreError } from '../../../src/storage/kv/store-error.js';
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
} from '../../../src/storage/kv/store.js';
import { withRevision } from '../../../src/storage/lmdb/batch.js';
import { Memory } from './memory-store.js';

/** A node's member that is as far behind as a store may be: it applies a commit only when `atLeast` demands it. */
export class LaggingReplica implements Store {
  quorumReads = 0;
  /** Only reads with `atLeast` succeed. */
  isCutOff = false;
  private readonly applied = new Memory();
  private feedHeld: Promise<void> | undefined;

  constructor(private readonly shared: Store) {}

  /** Holds back the feed until the returned function is called. */
  holdFeed(): () => void {
    let release: () => void;
    this.feedHeld = new Promise((resolve) => (release = resolve));
    return () => release();
  }

  async read(requests: readonly ReadRequest[], options?: ReadOptions): Promise<Snapshot> {
    if (options?.atLeast === undefined) {
      this.quorumReads += 1;
      return this.quorum().read(requests, options);
    }
    await this.apply(options.atLeast);
    const { applied } = this;
    return { revision: applied.revision, results: requests.map((request) => applied.answer(request)) };
  }

  async count(range: KeyRange, options?: ReadOptions): Promise<number> {
    if (options?.atLeast === undefined) {
      this.quorumReads += 1;
      return this.quorum().count(range, options);
    }
    await this.apply(options.atLeast);
    return this.applied.count(range);
  }

  async commit(commit: Commit, options?: RequestOptions): Promise<CommitResult> {
    return this.quorum().commit(commit, options);
  }

  async *changes(after: Revision, options?: RequestOptions): AsyncGenerator<ChangeBatch> {
    for await (const batch of this.shared.changes(after, options)) {
      await this.feedHeld;
      yield batch;
    }
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  private quorum(): Store {
    if (this.isCutOff) throw new StoreError('UNAVAILABLE', 'no majority of the nodes is in reach');
    return this.shared;
  }

  private async apply(wanted: Revision): Promise<void> {
    const { applied } = this;
    if (applied.revision >= wanted) return;
    for await (const { revision, changes } of this.shared.changes(applied.revision)) {
      // A concurrent read may have applied the batch.
      if (revision > applied.revision) {
        for (const change of changes)
          applied.put(change.key, change.type === 'put' ? withRevision(revision, change.value) : undefined);
        applied.revision = revision;
      }
      if (revision >= wanted) return;
    }
  }
}

/** The same domain, in which each asynchronous method of a service is a call with a barrier, as behind a route. */
export function withBarriers(chat: Chat): Chat {
  const scoped = (service: object): object =>
    new Proxy(service, {
      get(_, name): unknown {
        const member: unknown = Reflect.get(service, name);
        if (typeof member !== 'function') return member;
        const method = member.bind(service) as (...values: unknown[]) => Promise<unknown>;
        if (member.constructor.name !== 'AsyncFunction') return method;
        return (...values: unknown[]) => withReadBarrier(() => method(...values));
      },
    });
  return new Proxy(chat, {
    get(_, name): unknown {
      const service: unknown = Reflect.get(chat, name);
      return typeof service === 'object' && service !== null ? scoped(service) : service;
    },
  });
}
