import { Counter, Gauge, Histogram, type Registry } from 'prom-client';
import type { WriterOptions } from '../../chat/writer/forwarding/remote-writer.js';
import { mapChanges } from '../../storage/kv/map-changes.js';
import { StoreError, isOutOfSpace } from '../../storage/kv/store-error.js';
import type { ChangeBatch, Commit, CommitResult, Store } from '../../storage/kv/store.js';

/** Maximum of own commits that are tracked until the feed delivers them. */
const maxAwaited = 10_000;
/** Milliseconds for which a failed commit counts, unless a later one succeeds. */
const failureMemory = 60_000;
const refusedPageMemory = 10 * 60_000;
const failureCodes: readonly string[] = ['UNAVAILABLE', 'UNKNOWN_OUTCOME', 'OUT_OF_SPACE'];
const seconds = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5];
const forwardedOutcomes = {
  done: 'answered',
  refused: 'answered',
  fenced: 'declined',
  declined: 'declined',
  unknown: 'unknown',
} as const;

/** Metrics of the store, as this node uses it. */
export class StoreMetrics {
  private readonly commits = new Counter({
    name: 'holdfast_commits_total',
    help: 'Completed commits on this node by outcome: ok, conflict (retried with current data), unknown or error',
    labelNames: ['outcome'] as const,
    registers: [],
  });
  private readonly conversationCommits = new Counter({
    name: 'holdfast_conversation_commits_total',
    help: 'Commits to conversations on this node by outcome: applied, conflict (the conversation had changed) or unknown',
    labelNames: ['outcome'] as const,
    registers: [],
  });
  private readonly forwarded = new Counter({
    name: 'holdfast_forwarded_operations_total',
    help: 'Operations that this node forwarded to the leader, by outcome: answered, declined or unknown',
    labelNames: ['outcome'] as const,
    registers: [],
  });
  private readonly commitSeconds = new Histogram({
    name: 'holdfast_commit_seconds',
    help: 'Time from requesting a commit until it is acknowledged as durable, without read marks that may wait for others',
    buckets: seconds,
    registers: [],
  });
  private readonly batchSize = new Histogram({
    name: 'holdfast_commit_batch_size',
    help: 'Number of commits in each batch',
    buckets: [1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1_024],
    registers: [],
  });
  private readonly batchSeconds = new Histogram({
    name: 'holdfast_commit_batch_seconds',
    help: 'Time that the store takes to write a batch of commits',
    buckets: seconds,
    registers: [],
  });
  private waiting = 0;
  /** The last revision that the feed has delivered. */
  private seen = 0;
  private failureTime = -Infinity;
  private refusedPageTime = -Infinity;
  /** Own commits that the feed has not delivered yet, oldest first. */
  private readonly awaited: { readonly revision: number; readonly since: number }[] = [];

  /** Called after each batch. */
  readonly observe = ({
    commits,
    milliseconds,
  }: {
    readonly commits: number;
    readonly milliseconds: number;
  }): void => {
    this.batchSize.observe(commits);
    this.batchSeconds.observe(milliseconds / 1_000);
  };

  readonly writers: WriterOptions = {
    onCommit: (outcome) => this.conversationCommits.inc({ outcome }),
    onForwarded: (status) => this.forwarded.inc({ outcome: forwardedOutcomes[status] }),
  };

  /** Whether this node's last commit has failed because of the store, within the last minute. */
  get areWritesFailing(): boolean {
    return performance.now() - this.failureTime < failureMemory;
  }

  /** Whether a full store has refused a new page on this node within the last ten minutes. */
  get arePagesRefused(): boolean {
    return performance.now() - this.refusedPageTime < refusedPageMemory;
  }

  addTo(registry: Registry): void {
    for (const outcome of ['applied', 'conflict', 'unknown']) this.conversationCommits.inc({ outcome }, 0);
    for (const outcome of Object.values(forwardedOutcomes)) this.forwarded.inc({ outcome }, 0);
    registry.registerMetric(this.conversationCommits);
    registry.registerMetric(this.forwarded);
    const { commits, commitSeconds, batchSize, batchSeconds } = this;
    for (const outcome of ['ok', 'conflict', 'unknown', 'error']) commits.inc({ outcome }, 0);
    for (const metric of [commits, commitSeconds, batchSize, batchSeconds]) registry.registerMetric(metric);
    // These are set when they are read, because that is much rarer than a commit.
    const gauges = [
      {
        name: 'holdfast_commits_waiting',
        help: 'Commits that are waiting to be sent or acknowledged',
        read: () => this.waiting,
      },
      {
        name: 'holdfast_feed_revision',
        help: 'Latest store revision that this node has delivered to its subscribers',
        read: () => this.seen,
      },
      {
        name: 'holdfast_feed_lag_seconds',
        help: "Age in seconds of this node's oldest durable commit that its change feed has not delivered yet, or 0 if there is none",
        read: () => this.lag(),
      },
    ];
    for (const { read, ...declaration } of gauges) {
      const gauge: Gauge = new Gauge({
        ...declaration,
        registers: [registry],
        collect: () => gauge.set(read()),
      });
    }
  }

  /** Returns the same store with measurements. */
  watch(store: Store): Store {
    return {
      read: (requests, options) => store.read(requests, options),
      count: (range, options) => store.count(range, options),
      commit: (commit, options) => this.commit(commit, () => store.commit(commit, options)),
      changes: (after, options) => this.changes(store.changes(after, options)),
      close: () => store.close(),
    };
  }

  private async commit(
    { writes, canWait, reserve }: Commit,
    act: () => Promise<CommitResult>,
  ): Promise<CommitResult> {
    const began = performance.now();
    this.waiting += 1;
    try {
      const result = await act();
      this.failureTime = -Infinity;
      this.commits.inc({ outcome: result.ok ? 'ok' : 'conflict' });
      // Deletes may change nothing, and then the feed does not report the commit.
      if (result.ok && writes.some(({ type }) => type === 'put')) this.await(result.revision);
      return result;
    } catch (error) {
      if (error instanceof StoreError && failureCodes.includes(error.code))
        this.failureTime = performance.now();
      // Only new pages are limited to a share of the reserve.
      if (isOutOfSpace(error) && Number(reserve) > 0 && Number(reserve) < 1)
        this.refusedPageTime = performance.now();
      const unknown = error instanceof StoreError && error.code === 'UNKNOWN_OUTCOME';
      this.commits.inc({ outcome: unknown ? 'unknown' : 'error' });
      throw error;
    } finally {
      this.waiting -= 1;
      if (!canWait) this.commitSeconds.observe((performance.now() - began) / 1_000);
    }
  }

  private await(revision: number): void {
    if (revision <= this.seen || this.awaited.length >= maxAwaited) return;
    this.awaited.push({ revision, since: performance.now() });
  }

  private changes(batches: AsyncIterable<ChangeBatch>): AsyncIterable<ChangeBatch> {
    return mapChanges(batches, (batch) => {
      this.seen = batch.revision;
      while (this.awaited[0] && this.awaited[0].revision <= batch.revision) this.awaited.shift();
      return batch;
    });
  }

  private lag(): number {
    const [oldest] = this.awaited;
    return oldest ? (performance.now() - oldest.since) / 1_000 : 0;
  }
}
