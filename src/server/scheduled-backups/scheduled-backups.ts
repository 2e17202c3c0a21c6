import type { Logger } from 'pino';
import { adminTables } from '../../features/admin/tables.js';
import { readRow } from '../../chat/store-access/read-rows.js';
import type { BackupSchedule, Time } from '../../model/types.js';
import type { JobObserver } from '../../platform/jobs/job.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import type { Store } from '../../storage/kv/store.js';
import type { Config } from '../config/config.js';
import type { BackupOutcome, BackupScheduler } from '../status/backup-scheduler.js';
import type { Cluster } from '../status/cluster.js';
import { BackupJob } from './backup-job.js';
import type { BackupJobOptions } from './backup-job.js';

export type ScheduledBackupsOptions = {
  readonly config: Config;
  readonly node: BackupJobOptions['node'] & { readonly cluster: Pick<Cluster, 'clock'> };
  readonly logger: Logger;
  readonly observer: JobObserver;
};

/** Milliseconds for which the metrics wait for the store. */
const readTimeout = 500;

/** Connects the job to a server, which need not have `backup` in its configuration. */
export class ScheduledBackups implements BackupScheduler {
  private job: BackupJob | undefined;
  private store: Store | undefined;
  private manualTime: Time | undefined;
  private closed = false;

  constructor(private readonly options: ScheduledBackupsOptions) {}

  get schedule(): BackupSchedule | undefined {
    return this.job?.schedule;
  }

  /** Call it once the server serves. */
  start(store: Store, contents: BlobStore): void {
    const { config, node, logger, observer } = this.options;
    const { backup } = config;
    const { clock } = node.cluster;
    this.store = store;
    if (!backup || this.closed) return;
    this.job = new BackupJob({
      ...{ config: backup, store, node, logger, observer, now: clock.now },
      nodeId: config.cluster?.nodeId ?? 'standalone',
      elapsed: () => performance.now(),
      take: async (signal) => {
        const { runBackup } = await import('./run-backup.js');
        return runBackup({ config: { ...config, backup }, store, contents, clock, signal });
      },
    });
    this.job.start();
  }

  async lastSuccessTime(): Promise<Time | undefined> {
    if (this.job || !this.store) return this.schedule?.lastSuccess?.time;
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
      error: this.options.config.backup
        ? 'the server is not ready yet'
        : 'the server was started without "backup" in its configuration. Restart it to turn on scheduled backups.',
    };
  }

  async close(): Promise<void> {
    this.closed = true;
    await this.job?.close();
  }
}
