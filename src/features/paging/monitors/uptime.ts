import type { Time } from '../../../chat/context/types.js';
import type { Background } from '../../../chat/tasks/background.js';
import { Job } from '../../../platform/jobs/job.js';
import type { Rest } from '../../../platform/jobs/rest.js';

/** Milliseconds between two looks at the clock, and the gap between two that counts as an interruption. */
const interval = 1_000;
const maxGap = 5_000;

/**
 * Since when this node could take calls without an interruption. A start, a lost majority, a suspended machine and a jump of
 * the clock each interrupt. It runs on every node, so that a new leader knows, and it stores nothing.
 */
export class Uptime implements Background {
  private readonly job: Job;
  private lastLook: Time = -Infinity;
  private wasReady = false;
  private upSince: Time = 0;

  constructor(
    private readonly now: () => Time,
    private readonly isReady: () => boolean,
    rest?: Rest,
  ) {
    const run = (): void => void this.since();
    this.job = new Job({ name: 'uptime', observer: undefined, interval, rest, firstDelay: 0, run });
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  since(): Time {
    const [now, isReady] = [this.now(), this.isReady()];
    if (!isReady || !this.wasReady || Math.abs(now - this.lastLook) > maxGap) this.upSince = now;
    this.lastLook = now;
    this.wasReady = isReady;
    return this.upSince;
  }

  /** For a failure that readiness doesn't show. */
  interrupt(): void {
    this.upSince = this.now();
  }
}
