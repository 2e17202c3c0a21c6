import type { Logger } from 'pino';
import { Semaphore } from '../../chat/concurrency/semaphore.js';
import { expireSnapshots } from '../../data/repository/expire.js';
import { FolderTarget } from '../../data/repository/folder-target.js';
import { timeOfName } from '../../data/repository/layout.js';
import { manifestNames } from '../../data/repository/list-snapshots.js';
import { Job } from '../../platform/jobs/job.js';
import type { ServiceClock } from '../../node/clock/service-clock.js';
import type { Config } from '../../config/config.js';
import { snapshotsNotErased } from '../../node/erasure/erasure-conditions.js';
import { erasureTimes } from '../../node/erasure/erasure-times.js';
import type { Condition } from '../../node/conditions/conditions.js';
import { hasSnapshots, removeSnapshots, snapshotsPath } from './daily-snapshots.js';

export type SnapshotExpiryOptions = {
  readonly config: Pick<Config, 'serverData' | 'cluster'>;
  readonly nodeId: string;
  readonly clock: Pick<ServiceClock, 'now' | 'confirmedNow'>;
  /** False once the snapshots are turned off, or replaced by a backup to another place. */
  readonly areWanted: () => boolean;
  /** Negative while the server needs the space. */
  readonly spareBytes: () => Promise<number>;
  readonly logger: Pick<Logger, 'info' | 'warn'>;
};

/** Milliseconds by which a snapshot may be dated ahead. Beyond that, it would expire too late. */
const maxLead = 6 * 3_600_000;

/**
 * Removes this server's daily snapshots when they are too old, not wanted, or in the way. It runs on every node and needs
 * no new snapshot, because only one node takes them, and that can fail for days.
 */
export class SnapshotExpiry {
  conditions: readonly Condition[] = [];
  private readonly job: Job;
  private readonly gate = new Semaphore(1);
  private readonly target: FolderTarget;
  /** A backup or a removal may have been interrupted, and left data that belongs to no snapshot. */
  private hasLeftovers = true;

  constructor(private readonly options: SnapshotExpiryOptions) {
    const { config, nodeId, logger } = options;
    this.target = new FolderTarget(snapshotsPath(config));
    this.job = new Job({
      name: 'snapshot_expiry',
      observer: undefined,
      firstDelay: 0,
      interval: 60_000,
      run: async () => this.check(),
      onError: (err, failures) => {
        if (failures === 1) logger.warn({ err }, 'old daily snapshots could not be removed');
        this.conditions = [snapshotsNotErased(nodeId, 'they cannot be removed')];
      },
    });
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /** Runs a backup into the folder, which a removal must not disturb. */
  async whilePaused<T>(backUp: () => Promise<T>): Promise<T> {
    try {
      return await this.gate.run(backUp);
    } finally {
      this.hasLeftovers = true;
      this.job.wake();
    }
  }

  async check(): Promise<void> {
    const { config, nodeId, clock } = this.options;
    const [oldest] = await this.gate.run(async () => (hasSnapshots(config) ? this.prune() : []));
    const isOverdue =
      oldest !== undefined && clock.now() - timeOfName(oldest) > erasureTimes.snapshots.promised;
    this.conditions = isOverdue ? [snapshotsNotErased(nodeId, "the server isn't sure of the time")] : [];
  }

  /** Returns the snapshots that are left, oldest first. */
  private async prune(): Promise<string[]> {
    const { config, clock, areWanted, spareBytes, logger } = this.options;
    const names = await manifestNames(this.target);
    const now = clock.confirmedNow();
    const expired = names.filter((name) => !areWanted() || (now !== undefined && isExpired(name, now)));
    if (expired.length > 0 || this.hasLeftovers) await this.remove(expired);
    if (expired.length > 0) logger.info({ snapshots: expired }, 'removed daily snapshots');
    const left = await manifestNames(this.target);
    while (left.length > 0 && (await spareBytes()) < 0) {
      const snapshots = left.splice(0, 1);
      await this.remove(snapshots);
      logger.warn({ snapshots }, 'removed a daily snapshot because the disk is almost full');
    }
    if (left.length === 0) await removeSnapshots(config);
    return left;
  }

  private async remove(names: readonly string[]): Promise<void> {
    this.hasLeftovers = true;
    await expireSnapshots(this.target, names);
    this.hasLeftovers = false;
  }
}

function isExpired(name: string, now: number): boolean {
  const age = now - timeOfName(name);
  return age > erasureTimes.snapshots.begins || age < -maxLead;
}
