import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Logger } from 'pino';
import { Job } from '../../platform/jobs/job.js';
import type { Condition } from '../conditions/conditions.js';
import { oldCopyKept } from './erasure-conditions.js';
import { erasureTimes } from './erasure-times.js';

/** What an upgrade, a conversion and a recovery leave in `server_data`. */
const copyName = /^before-(schema-\d+\.backup|cluster|recovery)$/;

/** Reports old copies of the data. They are the operator's way back, so only the operator deletes them. */
export class OldCopies {
  conditions: readonly Condition[] = [];
  private readonly job: Job;

  constructor(
    private readonly nodeId: string,
    private readonly serverData: string,
    private readonly now: () => number,
    logger: Pick<Logger, 'debug'>,
  ) {
    this.job = new Job({
      name: 'old_copies',
      observer: undefined,
      firstDelay: 0,
      interval: 60_000,
      run: async () => this.check(),
      onError: (err) => logger.debug({ err }, 'the data folder could not be checked for old copies'),
    });
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  async check(): Promise<void> {
    const old: string[] = [];
    for (const name of (await readdir(this.serverData)).filter((one) => copyName.test(one)).sort()) {
      const { mtimeMs } = await stat(join(this.serverData, name));
      if (this.now() - mtimeMs >= erasureTimes.log.promised) old.push(name);
    }
    this.conditions = old.length === 0 ? [] : [oldCopyKept(this.nodeId, old)];
  }
}
