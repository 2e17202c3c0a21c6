import { setTimeout as delay } from 'node:timers/promises';
import type { MessageInitShape } from '@bufbuild/protobuf';
import {
  RangeRequest_SortOrder,
  RangeRequest_SortTarget,
  type RangeRequestSchema,
  type RangeResponse,
} from '../../cluster/etcd-client/api/etcdserverpb/rpc_pb.js';
import type { EtcdRequestOptions, EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import { DamagedValue, type DamageListener } from '../kv/damaged-value.js';
import { limits } from '../kv/limits.js';
import { StoreError } from '../kv/store-error.js';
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
} from '../kv/store.js';
import { validateCommit, validateRange, validateRead } from '../kv/validate.js';
import { hasChecksum, isSchemaRow, toStored, verifySnapshot } from '../kv/value-checksum.js';
import { BatchedReads } from './batched-reads.js';
import { budgets } from './budgets.js';
import { EtcdFeed } from './etcd-feed.js';
import { ForwardSupervisor, type ForwardOptions } from './forward-supervisor.js';
import { Forwarding, type LeaderNode } from './forwarding.js';
import { GroupCommit, type BatchReport } from './group-commit.js';
import { Keyspace } from './keyspace.js';
import { LeaderWatch } from './leader-watch.js';
import { readDigest, type ConfirmRead } from './read-digest.js';
import { Space } from './space.js';
import { readError } from './store-errors.js';

/**
 * Prefix of the store's keys in etcd. It is short because etcd stores it with every revision of every key.
 */
export const dataPrefix = 'd/';

export type EtcdStoreOptions = {
  /** Client of this node's member. Not closed by the store. */
  readonly client: EtcdClient;
  /** Prefix of the keys. ASCII, not empty. Default: `dataPrefix`. */
  readonly prefix?: string;
  /** While it returns true, commits without `reserve` are refused with OUT_OF_SPACE. Default: never. */
  readonly full?: () => boolean;
  /** The share of the reserve that is used, 0 or more. See `Commit.reserve`. Default: 0. */
  readonly reserveUsed?: () => number;
  /** Bytes of changes kept in memory for `changes`. Default: 32 MiB. */
  readonly feedBytes?: number;
  /** The same for changes that all readers have had. Default: `feedBytes`. */
  readonly feedHistory?: number;
  /** Called with the number of bytes in written keys and values, for writes through all nodes. */
  readonly onWritten?: (bytes: number) => void;
  /** Receives forwarded commits. Default: this node commits everything through its own member. */
  readonly leaderNode?: LeaderNode;
  /** Called after each batch of commits. */
  readonly observe?: (report: BatchReport) => void;
  /** Dates each batch in the Raft log. Default: batches have no time. */
  readonly now?: () => number;
  /** Default: reading a damaged value throws CORRUPT. */
  readonly onDamage?: DamageListener;
  /** For reads with `confirm`. Default: there is no other node to ask. */
  readonly confirm?: ConfirmRead;
};

/** The store that all nodes of a cluster share. Uses this node's etcd member. */
export class EtcdStore implements Store {
  private closing: Promise<void> | undefined;
  private asking = false;
  /** The last quorum read that has succeeded. Both in milliseconds, `began` by `performance.now`. */
  private lastRead = { began: -Infinity, took: 0 };
  private readonly reads = new Set<Promise<unknown>>();
  private readonly gathered = this.gather(false);
  private readonly gatheredNear = this.gather(true);
  private readonly leader: LeaderWatch;
  private readonly space: Space;
  private readonly group: GroupCommit;
  /** Checksums are added last, so they count toward no limit, and a forwarded commit has none. */
  private readonly local: Pick<GroupCommit, 'submit'> = {
    submit: (commit, expires) => this.group.submit(this.withChecksums(commit), expires),
  };
  private readonly forwarding: Forwarding | undefined;
  private readonly supervisor: ForwardSupervisor;
  private readonly feed: EtcdFeed;
  private readonly keyspace: Keyspace;
  private readonly client: EtcdClient;

  private constructor(private readonly options: EtcdStoreOptions) {
    const { client } = options;
    this.client = client;
    this.keyspace = new Keyspace(options.prefix ?? dataPrefix);
    this.leader = new LeaderWatch(client, () => this.group.refuseWaiting());
    this.space = new Space(client, options.full ?? (() => false), options.reserveUsed);
    this.group = new GroupCommit({
      client,
      keyspace: this.keyspace,
      leader: this.leader,
      space: this.space,
      now: options.now,
      observe: options.observe ?? (() => undefined),
    });
    const { leaderNode } = options;
    this.supervisor = new ForwardSupervisor(this.leader);
    this.forwarding = leaderNode && new Forwarding(leaderNode, this.local, this.supervisor);
    this.feed = new EtcdFeed({
      client,
      keyspace: this.keyspace,
      leader: this.leader,
      capacity: options.feedBytes ?? 32 * 1_024 * 1_024,
      history: options.feedHistory,
      onDamage: options.onDamage,
      onWritten: options.onWritten ?? (() => undefined),
    });
  }

  /** Throws UNAVAILABLE when the member does not serve within 5 s. */
  static async open(options: EtcdStoreOptions): Promise<EtcdStore> {
    const store = new EtcdStore(options);
    try {
      await store.feed.start();
      await store.space.look();
    } catch (error) {
      store.leader.close();
      throw error;
    }
    return store;
  }

  /** Whether calls are currently answered, as far as known. */
  get answering(): boolean {
    return !this.leader.lost;
  }

  /** Whether a call is overdue, or calls are refused because earlier ones were. */
  get isWaiting(): boolean {
    return this.leader.isWaiting || this.leader.lost;
  }

  /** Whether a quorum read has just been quick, and no call is overdue. A health check then needs no read of its own. */
  get isPrompt(): boolean {
    const { began, took } = this.lastRead;
    return performance.now() - began < budgets.promptFor && took < budgets.prompt && !this.isWaiting;
  }

  /** Whether etcd's keys outside the store are the same at both revisions, as far as is known. */
  hasOnlyCommits(from: Revision, to: Revision): boolean {
    return this.feed.hasOnlyCommits(from, to);
  }

  /** Sends a read after a period of silence, to notice a member that does not answer. Call this regularly. */
  askIfSilent(silence: number = budgets.silence): void {
    if (this.asking || this.closing || this.leader.silence < silence) return;
    this.asking = true;
    void this.read([])
      .catch(() => undefined)
      .finally(() => (this.asking = false));
  }

  async read(requests: readonly ReadRequest[], options: ReadOptions = {}): Promise<Snapshot> {
    this.requireServing(options);
    validateRead(requests);
    const stored = await this.track(
      this.atLeast(options, (near) =>
        // Whoever may give up needs a call of its own.
        options.signal
          ? this.attempt(options, near, async (call) => this.readOnce(requests, call, near))
          : (near ? this.gatheredNear : this.gathered).submit(requests),
      ),
    );
    // Only now, so that a damaged value fails no other read of the same transaction.
    const snapshot = verifySnapshot(requests, stored, this.options);
    if (options.confirm && lacksChecksums(stored)) await this.confirm(requests, snapshot);
    return snapshot;
  }

  /** The digest of a read at a revision, or with 0 at the newest, for another node. Throws like `read`, and COMPACTED. */
  async digest(requests: readonly ReadRequest[], revision: Revision): Promise<Uint8Array> {
    this.requireServing({});
    validateRead(requests);
    const reading = this.attempt({}, false, async (call) => this.readOnce(requests, call, false, revision));
    return readDigest(verifySnapshot(requests, await this.track(reading), this.options));
  }

  private async confirm(requests: readonly ReadRequest[], snapshot: Snapshot): Promise<void> {
    if ((await this.options.confirm?.(requests, snapshot.revision, readDigest(snapshot))) === false)
      throw new DamagedValue('UNAVAILABLE', 'no other node has confirmed records that have no checksum');
  }

  private withChecksums(commit: Commit): Commit {
    const { allowsChecksums } = this.feed;
    const writes = commit.writes.map((write) =>
      write.type === 'put' ? { ...write, value: toStored(write.key, write.value, allowsChecksums) } : write,
    );
    return { ...commit, writes };
  }

  /** Reads from this node's member alone (`near`) if it has applied `atLeast`, or does so soon. Otherwise asks a quorum. */
  private async atLeast<T extends { readonly revision: Revision }>(
    options: ReadOptions,
    read: (near: boolean) => Promise<T>,
  ): Promise<T> {
    const { atLeast } = options;
    if (atLeast === undefined) return read(false);
    const first = await read(true);
    if (first.revision >= atLeast) return first;
    // The leader's node can report a commit just before this member applies it.
    await this.feed.reach(atLeast, budgets.apply);
    if (options.signal?.aborted) throw new StoreError('UNAVAILABLE', 'a read was canceled or timed out');
    const second = await read(true);
    return second.revision >= atLeast ? second : read(false);
  }

  private gather(near: boolean): BatchedReads {
    return new BatchedReads(async (requests) =>
      this.attempt({}, near, async (call) => this.readOnce(requests, call, near)),
    );
  }

  private async readOnce(
    requests: readonly ReadRequest[],
    call: EtcdRequestOptions,
    near: boolean,
    revision: Revision = 0,
  ): Promise<Snapshot> {
    // An empty transaction would be answered by this member alone. Add a range, so that the majority confirms
    // the revision.
    const ranges = requests.length > 0 ? requests.map((request) => this.encode(request)) : [this.nothing()];
    if (revision > 0) for (const range of ranges) range.revision = BigInt(revision);
    const success = ranges.map((range) => ({
      request: { case: 'requestRange' as const, value: near ? { ...range, serializable: true } : range },
    }));
    const { header, responses } = await this.client.txn({ success }, call);
    this.leader.observe(header?.raftTerm);
    const results = responses
      .slice(0, requests.length)
      .map(({ response }) => (response.case === 'responseRange' ? this.decode(response.value) : []));
    return { revision: Number(header?.revision ?? 0n), results };
  }

  async count(range: KeyRange, options: ReadOptions = {}): Promise<number> {
    this.requireServing(options);
    validateRange(range);
    const request = { ...this.keyspace.rangeToEtcd(range), countOnly: true };
    const counting = this.atLeast(options, (near) =>
      this.attempt(options, near, async (call) => {
        const { header, count } = await this.client.range({ ...request, serializable: near }, call);
        return { revision: Number(header?.revision ?? 0n), count: Number(count) };
      }),
    );
    return (await this.track(counting)).count;
  }

  commit(commit: Commit, options: RequestOptions = {}): Promise<CommitResult> {
    return this.commitWith((one) => (this.forwarding ?? this.local).submit(one), commit, options);
  }

  /**
   * Executes a commit that another node has forwarded. It goes through this node's member, even if that is no
   * longer the leader. `expires`: when the other node gives up, on this node's clock `performance.now`.
   */
  async commitHere(commit: Commit, expires: number): Promise<CommitResult> {
    const latest = Math.min(expires, performance.now() + budgets.commit);
    // The members' database files differ in size. The other node has already checked that its own has
    // room for this commit.
    const permitted = { ...commit, reserve: true };
    return this.commitWith((one) => this.local.submit(one, latest), permitted, {});
  }

  /** Runs another request to the leader's node under the limits of a forwarded commit. */
  supervise<T>(request: (options: ForwardOptions) => Promise<T>): Promise<T> {
    return this.supervisor.run(request);
  }

  private async commitWith(
    submit: (commit: Commit) => Promise<CommitResult>,
    commit: Commit,
    options: RequestOptions,
  ): Promise<CommitResult> {
    this.requireServing(options);
    validateCommit(commit);
    if (this.space.isLookDue(commit)) {
      await this.space.look();
      this.requireServing(options);
    }
    this.space.require(commit);
    const { signal } = options;
    if (!signal) return await submit(commit);
    return new Promise((resolve, reject) => {
      const onAbort = () => {
        reject(new StoreError('UNKNOWN_OUTCOME', 'stopped waiting for a commit'));
      };
      signal.addEventListener('abort', onAbort, { once: true });
      submit(commit)
        .then(resolve, reject)
        .finally(() => signal.removeEventListener('abort', onAbort));
    });
  }

  async *changes(after: Revision, options: RequestOptions = {}): AsyncGenerator<ChangeBatch> {
    if (this.closing) throw closed();
    yield* this.feed.changes(after, options.signal);
  }

  async close(): Promise<void> {
    this.closing ??= this.release();
    await this.closing;
  }

  private async release(): Promise<void> {
    await this.forwarding?.drain();
    await this.group.drain();
    await Promise.allSettled(this.reads);
    await this.feed.close();
    this.leader.close();
  }

  private requireServing({ signal }: RequestOptions): void {
    if (this.closing) throw closed();
    if (signal?.aborted) throw new StoreError('UNAVAILABLE', 'the request was canceled before it was sent');
    if (this.leader.lost) throw leaderless();
  }

  /** Registers a running read, so that `close` waits for it. */
  private async track<T>(reading: Promise<T>): Promise<T> {
    this.reads.add(reading);
    try {
      return await reading;
    } finally {
      this.reads.delete(reading);
    }
  }

  /** Repeats a read after errors that can pass, within the time budget. */
  private async attempt<T>(
    { signal }: RequestOptions,
    near: boolean,
    read: (call: EtcdRequestOptions) => Promise<T>,
  ): Promise<T> {
    const began = performance.now();
    const end = began + budgets.read;
    const givenUp = () => signal?.aborted ?? false;
    for (;;) {
      const call = this.leader.begin();
      signal?.addEventListener('abort', call.abort, { once: true });
      try {
        const result = await read({ deadline: end - performance.now(), signal: call.signal });
        // A response of this member alone does not prove that there is a majority.
        if (near) return result;
        call.answered();
        this.lastRead = { began, took: performance.now() - began };
        return result;
      } catch (cause) {
        const error = readError(cause);
        if (givenUp()) throw new StoreError('UNAVAILABLE', 'a read was canceled or timed out', { cause });
        if (this.leader.lost) throw leaderless(cause);
        if (!error.retryable || end - performance.now() < 2 * budgets.readPause) throw error;
      } finally {
        call.end();
        signal?.removeEventListener('abort', call.abort);
      }
      await delay(budgets.readPause);
    }
  }

  private encode(request: ReadRequest): MessageInitShape<typeof RangeRequestSchema> {
    if ('key' in request) return { key: this.keyspace.toEtcd(request.key) };
    return {
      ...this.keyspace.rangeToEtcd(request),
      limit: BigInt(request.limit ?? limits.readEntries),
      ...(request.reverse && {
        sortOrder: RangeRequest_SortOrder.DESCEND,
        sortTarget: RangeRequest_SortTarget.KEY,
      }),
    };
  }

  /** A range that returns only the revision. */
  private nothing(): MessageInitShape<typeof RangeRequestSchema> {
    return { key: this.keyspace.all.key, countOnly: true };
  }

  private decode({ kvs }: RangeResponse) {
    return kvs.map(({ key, value, modRevision }) => ({
      key: this.keyspace.fromEtcd(key),
      value,
      revision: Number(modRevision),
    }));
  }
}

function lacksChecksums({ results }: Snapshot): boolean {
  return results.flat().some(({ key, value }) => !hasChecksum(value) && !isSchemaRow(key));
}

function closed(): StoreError {
  return new StoreError('CLOSED', 'the store is closed');
}

function leaderless(cause?: unknown): StoreError {
  return new StoreError('UNAVAILABLE', 'the replicated store: a majority of the nodes cannot be reached', {
    cause,
  });
}
