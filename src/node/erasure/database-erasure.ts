import type { Logger } from 'pino';
import { Job } from '../../platform/jobs/job.js';
import { errorMessage } from '../../platform/text/error-message.js';
import type { LmdbStore } from '../../storage/lmdb/lmdb-store.js';
import type { Condition } from '../conditions/conditions.js';
import { erasureOverdue } from './erasure-conditions.js';
import { erasureTimes, retryPause } from './erasure-times.js';

const interval = 60_000;

/** Erases deleted data from a single server's database while it runs. Each start does so too. */
export class DatabaseErasure {
  private obstacle: string | undefined;
  private readonly job: Job;

  constructor(
    private readonly nodeId: string,
    private readonly store: Pick<LmdbStore, 'deletedSince' | 'erase'>,
    private readonly logger: Pick<Logger, 'info' | 'warn'>,
  ) {
    this.job = new Job({
      name: 'erasure',
      observer: undefined,
      interval: (failures) => (failures > 0 ? retryPause : interval),
      run: async () => this.run(),
      onError: (err, failures) => {
        this.obstacle = errorMessage(err);
        if (failures === 1) logger.warn({ err }, 'deleted data could not be erased from the database yet');
      },
    });
  }

  get conditions(): Condition[] {
    if (this.obstacle === undefined || this.age < erasureTimes.database.promised) return [];
    return [erasureOverdue(this.nodeId, 'the database', this.obstacle)];
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /** Milliseconds since the oldest deletion whose data is still on the disk. */
  private get age(): number {
    return performance.now() - (this.store.deletedSince ?? Infinity);
  }

  private async run(): Promise<void> {
    if (this.age < erasureTimes.database.begins) return;
    const began = performance.now();
    await this.store.erase(this.job.signal);
    this.obstacle = undefined;
    const milliseconds = Math.round(performance.now() - began);
    this.logger.info({ milliseconds }, 'deleted data was erased from the database');
  }
}
