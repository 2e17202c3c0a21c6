import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Logger } from 'pino';
import { adminTables } from '../../features/workspace/admin/tables.js';
import { readRow } from '../../chat/store-access/read-rows.js';
import { manifestPath } from '../../data/repository/layout.js';
import type { BackupSchedule, Time } from '../../model/types.js';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import type { Store } from '../../storage/kv/store.js';
import type { BackupConfig } from '../../config/backup-config.js';
import type { Config } from '../../config/config.js';
import type { Condition } from '../../node/conditions/conditions.js';
import type { BackupOutcome, BackupScheduler } from '../../node/status/backup-scheduler.js';
import type { Cluster } from '../../node/status/cluster.js';
import { adviceConditions, isBackupAdvice, scheduleConditions } from './backup-conditions.js';
import { BackupJob, type BackupJobOptions } from './backup-job.js';
import { backupPlan, hasSnapshots, snapshotsPath } from './daily-snapshots.js';
import type { SnapshotExpiry } from './snapshot-expiry.js';

export type ScheduledBackupsOptions = {
  readonly config: Config;
  readonly node: BackupJobOptions['node'] & {
    readonly cluster: Pick<Cluster, 'clock' | 'conditions' | 'isMember'>;
  };
  readonly logger: Logger;
  readonly observer: JobObserver;
};

// All in milliseconds.
/** For which the metrics wait for the store. */
const readTimeout = 500;
const idleInterval = 60_000;
/** After a start, until a server without any schedule advises one. */
const adviceDelay = 3_600_000;

/** Connects the jobs to a server, which need not have `backup` in its configuration. */
export class ScheduledBackups implements BackupScheduler {
  private plan: BackupConfig | undefined;
  private job: BackupJob | undefined;
  private expiry: Promise<SnapshotExpiry> | undefined;
  private expiring: SnapshotExpiry | undefined;
  private store: Store | undefined;
  private manualTime: Time | undefined;
  private advice: readonly Condition[] = [];
  private readonly adviceJob: Job;

  constructor(private readonly options: ScheduledBackupsOptions) {
    const { config, node } = options;
    this.plan = config.backup;
    this.adviceJob = new Job({
      name: 'backup_advice',
      observer: undefined,
      firstDelay: adviceDelay,
      interval: idleInterval,
      run: async () => {
        this.advice = adviceConditions(await this.lastSuccessTime(), node.cluster.clock.now());
      },
    });
  }

  get schedule(): BackupSchedule | undefined {
    return this.job?.schedule;
  }

  /** Whether this server takes daily snapshots into its data folder. */
  get isLocal(): boolean {
    return this.plan?.local !== undefined;
  }

  /** Call it before the server serves, which may take long. */
  async prepare(): Promise<void> {
    const { config, node } = this.options;
    this.plan = backupPlan(config, node.cluster.clock.now());
    if (hasSnapshots(config)) await this.startExpiry();
  }

  /** Call it once the server serves. */
  start(store: Store, contents: BlobStore): void {
    const { config, node, logger, observer } = this.options;
    const { clock, conditions } = node.cluster;
    const { plan } = this;
    this.store = store;
    if (this.closed) return;
    conditions.silence(isBackupAdvice);
    conditions.watch(() => {
      const facts = this.job?.facts;
      return [
        ...(facts ? scheduleConditions(facts, clock.now()) : this.advice),
        ...(this.expiring?.conditions ?? []),
      ];
    });
    if (!plan) {
      this.adviceJob.start();
      return;
    }
    const backUp = async (signal: AbortSignal): Promise<BackupOutcome> => {
      const { runBackup } = await import('./run-backup.js');
      return runBackup({ config: { ...config, backup: plan }, store, contents, clock, signal });
    };
    this.job = new BackupJob({
      config: plan,
      store,
      node,
      logger,
      observer,
      now: clock.now,
      nodeId: this.nodeId,
      elapsed: () => performance.now(),
      take: backUp,
      ...(plan.local && {
        idleInterval,
        // A node that leaves the cluster takes its snapshots along.
        isGone: (snapshot: string, nodeId: string) =>
          nodeId === this.nodeId
            ? !existsSync(join(snapshotsPath(config), manifestPath(snapshot)))
            : !node.cluster.isMember?.(nodeId),
        take: async (signal: AbortSignal) =>
          (await this.startExpiry()).whilePaused(async () => backUp(signal)),
      }),
    });
    this.job.start();
  }

  async lastSuccessTime(): Promise<Time | undefined> {
    if (this.options.config.backup || !this.store) return this.schedule?.lastSuccess?.time;
    try {
      const local = { atLeast: 0, signal: AbortSignal.timeout(readTimeout) };
      this.manualTime = (await readRow(this.store, adminTables.lastBackup.at(), local))?.record.time;
    } catch (err) {
      this.options.logger.debug({ err }, 'the time of the last backup cannot be read now');
    }
    return this.manualTime;
  }

  async takeNow(): Promise<BackupOutcome> {
    if (this.job) return this.job.takeNow();
    return {
      error:
        this.plan || !this.store
          ? 'the server is not ready yet'
          : 'the server was started with "backup": false in its configuration. Set up backups, and restart the server (docs/admin/scheduled-backups.md).',
    };
  }

  async close(): Promise<void> {
    await Promise.all([this.adviceJob.close(), this.job?.close()]);
    await (await this.expiry)?.close();
  }

  private get closed(): boolean {
    return this.adviceJob.closed;
  }

  private get nodeId(): string {
    return this.options.config.cluster?.nodeId ?? 'standalone';
  }

  /** Only a server that has snapshots loads the code for reading them. */
  private async startExpiry(): Promise<SnapshotExpiry> {
    this.expiry ??= this.createExpiry();
    return this.expiry;
  }

  private async createExpiry(): Promise<SnapshotExpiry> {
    const { config, node, logger } = this.options;
    const { clock } = node.cluster;
    const { SnapshotExpiry } = await import('./snapshot-expiry.js');
    const { spareBytes } = await import('./snapshot-room.js');
    const expiry = new SnapshotExpiry({
      config,
      clock,
      logger,
      nodeId: this.nodeId,
      // Until the first configured backup has succeeded, they are the only one.
      areWanted: () => !config.backupOff && !(config.backup && this.schedule?.lastSuccess),
      spareBytes: async () => spareBytes(config),
    });
    if (this.closed) return expiry;
    this.expiring = expiry;
    expiry.start();
    return expiry;
  }
}
