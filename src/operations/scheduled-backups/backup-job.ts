// Every node watches one record. When a backup is due, one node claims it with a checked commit, and renews the claim
// while it works. The claim only saves work: two backups at once do no harm.
import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import { tables } from '../../chat/tables/tables.js';
import { saysUnfinished } from '../../chat/store-access/import-state.js';
import { read } from '../../chat/store-access/read-rows.js';
import type { BackupSchedule, Time } from '../../model/types.js';
import { Job, type JobObserver, type JobResult } from '../../platform/jobs/job.js';
import { backOffDelay } from '../../platform/retry/back-off.js';
import { errorMessage } from '../../platform/text/error-message.js';
import type { Store } from '../../storage/kv/store.js';
import { targetName, type BackupConfig } from '../../config/backup-config.js';
import type { BackupOutcome } from '../../node/status/backup-scheduler.js';
import type { ScheduleFacts } from './backup-conditions.js';
import {
  describeSchedule,
  localDestination,
  nextBackupTime,
  type ScheduleRecord,
} from './schedule-record.js';
import { ScheduleStore, type ScheduleState } from './schedule-store.js';

export type BackupJobOptions = {
  readonly config: BackupConfig;
  readonly store: Store;
  readonly nodeId: string;
  readonly node: { readonly alone: boolean; readonly leads: boolean };
  readonly now: () => Time;
  /** A monotonic clock, in milliseconds. */
  readonly elapsed: () => number;
  /** Takes one backup. Ends at once when the signal aborts. */
  readonly take: (signal: AbortSignal) => Promise<BackupOutcome>;
  readonly logger: Pick<Logger, 'debug' | 'info' | 'warn'>;
  readonly observer: JobObserver | undefined;
  /** Milliseconds between reads of the record. Default: 1,000. */
  readonly pollInterval?: number;
  /** The same while no backup is due. Default: `pollInterval`. */
  readonly idleInterval?: number;
  /** Whether the snapshot that a node took is known to be lost, so that another one is due. */
  readonly isGone?: (snapshot: string, nodeId: string) => boolean;
};

// All in milliseconds.
const claimTimeout = 30_000;
const rankDelay = 2_000;
const retryDelays = { first: 60_000, longest: 3_600_000 };
const releaseTimeout = 500;

const pollsPerRenewal = 5;
/** An operator's request outlasts this many in a row, and so an election. */
const maxStoreErrors = 4;
const maxErrorLength = 500;
const noAccounts = 'the workspace has no accounts yet';
const stopping = 'the server is stopping';

export class BackupJob {
  private readonly job: Job;
  private readonly shared: ScheduleStore;
  private readonly destination: string;
  private readonly pollInterval: number;
  private readonly requests: ((outcome: BackupOutcome) => void)[] = [];
  /** The last good backup when this node started. */
  private snapshotAtStart: string | undefined;
  /** Since when this node has wanted a backup and seen the same record. */
  private waiting: { readonly revision: ScheduleState['revision']; readonly since: number } | undefined;
  /** This node's consecutive failures, and when it may try again. */
  private backoff = { failures: 0, until: -Infinity };
  /** Kept until the store has it. */
  private unrecorded: BackupOutcome | undefined;
  /** Since when this node has wanted to take the backup that is due, by `elapsed`. */
  private dueSince: number | undefined;
  private storeErrors = 0;

  constructor(private readonly options: BackupJobOptions) {
    const { config, store, observer, logger, pollInterval = 1_000, idleInterval = pollInterval } = options;
    this.pollInterval = pollInterval;
    this.shared = new ScheduleStore(store);
    this.destination = config.local
      ? localDestination
      : createHash('sha256')
          .update(JSON.stringify([targetName(config), config.recipients.toSorted()]))
          .digest('base64url');
    this.job = new Job({
      name: 'backup',
      observer,
      firstDelay: 0,
      interval: (failures) =>
        failures > 0 ? pollInterval : Math.max(pollInterval, Math.min(idleInterval, this.untilWanted)),
      rest: observer?.rest,
      isBusy: () => this.untilWanted < 5 * pollInterval,
      run: async () => this.run(),
      onError: (err) => logger.debug({ err }, 'no backup was taken'),
    });
  }

  /** Milliseconds. All nodes look when a backup falls due, so that `claimDelay` decides which one takes it. */
  private get untilWanted(): number {
    if (this.waiting || this.requests.length > 0) return 0;
    return (this.schedule?.nextTime ?? 0) - this.options.now();
  }

  get schedule(): BackupSchedule | undefined {
    return this.facts?.schedule;
  }

  /** Undefined until the record was read. */
  get facts(): ScheduleFacts | undefined {
    const { config, now, elapsed } = this.options;
    const { cached: record } = this.shared;
    if (!record) return undefined;
    const dueFor = this.dueSince === undefined ? 0 : elapsed() - this.dueSince;
    return { interval: config.interval, record, schedule: describeSchedule(config, record, now()), dueFor };
  }

  start(): void {
    this.job.start();
  }

  async takeNow(): Promise<BackupOutcome> {
    if (this.job.closed) return { error: stopping };
    this.job.wake();
    return new Promise((resolve) => this.requests.push(resolve));
  }

  /** Hands a running backup over to the other nodes. */
  async close(): Promise<void> {
    await this.job.close();
    this.refuseRequests(stopping);
    if (this.unrecorded) await this.record(AbortSignal.timeout(releaseTimeout)).catch(() => undefined);
  }

  private async run(): Promise<JobResult> {
    const { signal } = this.job;
    try {
      await this.record(signal);
      const claimed = await this.claim(signal);
      this.storeErrors = 0;
      if (!claimed) return 'skipped';
    } catch (error) {
      this.storeErrors += 1;
      if (this.storeErrors > maxStoreErrors)
        this.refuseRequests(
          'the database is not responding or is full. "holdfast backup FILE" may still work.',
        );
      throw error;
    }
    const requests = this.requests.splice(0);
    const outcome = await this.takeClaimed();
    // A stop is no failure.
    this.unrecorded = signal.aborted ? { taken: outcome.taken, onDataDisk: outcome.onDataDisk } : outcome;
    try {
      signal.throwIfAborted();
      this.noteOutcome(outcome);
      await this.record(signal);
    } finally {
      for (const respond of requests) respond(outcome);
    }
    if (outcome.error !== undefined) throw new Error(outcome.error);
    return undefined;
  }

  private async claim(signal: AbortSignal): Promise<boolean> {
    const { nodeId, elapsed } = this.options;
    const state = await this.shared.read(signal);
    const { record, revision } = state;
    this.snapshotAtStart ??= record.snapshot;
    if (!this.isTime(record)) this.dueSince = undefined;
    const wanted = this.requests.length > 0 || record.holder !== '' || this.isDue(record);
    if (!wanted) {
      this.waiting = undefined;
      return false;
    }
    if (this.waiting?.revision !== revision) this.waiting = { revision, since: elapsed() };
    if (elapsed() - this.waiting.since < this.claimDelay(record)) return false;
    const obstacle = await this.findObstacle(signal);
    if (obstacle !== noAccounts && this.isTime(record)) this.dueSince ??= elapsed();
    if (obstacle !== undefined) {
      this.waiting = undefined;
      this.refuseRequests(obstacle);
      return false;
    }
    // A claim of unknown outcome may have been stored.
    const isRetry = record.holder === nodeId && this.storeErrors > 0;
    const abandoned =
      !isRetry &&
      record.holder !== '' &&
      this.failure(record, record.holder, 'the server stopped responding');
    return this.shared.replace(state, { ...abandoned, holder: nodeId }, signal);
  }

  private isDue(record: ScheduleRecord): boolean {
    const { config, elapsed, nodeId, isGone } = this.options;
    if (elapsed() < this.backoff.until) return false;
    // A backup that an operator asked for is retried too.
    if (this.backoff.failures > 0 && record.failures > 0 && record.errorNode === nodeId) return true;
    if (record.destination === this.destination) {
      if (isGone?.(record.snapshot, record.node)) return true;
    } else if (!config.local && record.snapshot === this.snapshotAtStart) {
      // Only once after a start, or nodes with different settings would take turns without end.
      return true;
    }
    return this.isTime(record);
  }

  private isTime(record: ScheduleRecord): boolean {
    const now = this.options.now();
    return now >= nextBackupTime(this.options.config, record, now);
  }

  /**
   * The node of the last good backup goes first, because its folder has the files already. Then come followers, the
   * leader, and nodes that have failed.
   */
  private claimDelay(record: ScheduleRecord): number {
    const { nodeId, node } = this.options;
    if (node.alone) return 0;
    if (record.holder !== '' && record.holder !== nodeId) return claimTimeout;
    if (this.requests.length > 0) return 0;
    if (this.backoff.failures > 0) return 3 * rankDelay;
    if (record.node === nodeId) return 0;
    return node.leads ? 2 * rankDelay : rankDelay;
  }

  private async findObstacle(signal: AbortSignal): Promise<string | undefined> {
    const { store } = this.options;
    const [marker, [account]] = await read(
      store,
      [tables.importMarker.at(), tables.account.range().first(1)],
      { signal },
    );
    if (saysUnfinished(marker)) return 'a restore or import has not finished';
    return account ? undefined : noAccounts;
  }

  /** Never throws. */
  private async takeClaimed(): Promise<BackupOutcome> {
    const end = new AbortController();
    const onClose = (): void => end.abort(new Error(stopping));
    if (this.job.closed) onClose();
    this.job.signal.addEventListener('abort', onClose);
    const renewing = this.renewClaim(end);
    try {
      return await this.options.take(end.signal);
    } catch (error) {
      return { error: errorMessage(error) };
    } finally {
      this.job.signal.removeEventListener('abort', onClose);
      end.abort();
      await renewing;
    }
  }

  private async renewClaim(end: AbortController): Promise<void> {
    const { signal } = end;
    while (await sleep(pollsPerRenewal * this.pollInterval, true, { signal }).catch(() => false)) {
      // An election is no reason to give up.
      const held = await this.shared.updateAs(this.options.nodeId, () => ({}), signal).catch(() => true);
      if (!held) end.abort(new Error('another node has taken over'));
    }
  }

  private noteOutcome({ taken, error, skipped }: BackupOutcome): void {
    const { config, elapsed, logger } = this.options;
    const { failures } = this.backoff;
    const delay = Math.min(backOffDelay(failures, retryDelays), config.interval);
    this.backoff = taken
      ? { failures: 0, until: -Infinity }
      : { failures: failures + 1, until: elapsed() + delay };
    if (taken) logger.info(taken, 'backup completed');
    if (error !== undefined)
      logger.warn(
        { target: targetName(config) },
        taken ? error : `the backup ${skipped ? 'was skipped' : 'failed'}: ${error}`,
      );
  }

  /** Stores the last outcome, if there is one, and releases the claim. */
  private async record(signal: AbortSignal): Promise<void> {
    if (!this.unrecorded) return;
    const { taken, error, skipped, onDataDisk } = this.unrecorded;
    const { nodeId, now } = this.options;
    const success = taken && {
      snapshot: taken.snapshot,
      node: nodeId,
      destination: this.destination,
      failures: 0,
      time: Math.round(taken.time),
      endTime: Math.round(now()),
      failingSince: 0,
      problem: '' as const,
      ...(taken.unreadable === 0 && { verifiedTime: Math.round(taken.time) }),
    };
    const change = (record: ScheduleRecord): Partial<ScheduleRecord> => ({
      holder: '',
      ...success,
      ...(taken && { disk: onDataDisk ? this.dataDiskAfter(record) : 'other' }),
      ...(error !== undefined && this.failure(record, nodeId, error)),
      ...(skipped && { problem: 'skipped' }),
      ...(taken && taken.unreadable > 0 && { problem: 'incomplete' }),
    });
    await this.shared.updateAs(nodeId, change, signal);
    this.unrecorded = undefined;
  }

  private dataDiskAfter({ disk, destination }: ScheduleRecord): ScheduleRecord['disk'] {
    const wasElsewhere = destination === this.destination && (disk === 'other' || disk === 'fallen-back');
    return wasElsewhere ? 'fallen-back' : 'data';
  }

  private failure(
    { failures, failingSince }: ScheduleRecord,
    errorNode: string,
    error: string,
  ): Partial<ScheduleRecord> {
    const errorTime = Math.round(this.options.now());
    return {
      failures: failures + 1,
      failingSince: failingSince || errorTime,
      problem: '',
      errorNode,
      errorTime,
      error: error.slice(0, maxErrorLength),
    };
  }

  private refuseRequests(error: string): void {
    for (const respond of this.requests.splice(0)) respond({ error });
  }
}
