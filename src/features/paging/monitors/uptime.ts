import type { Time } from '../../../chat/context/types.js';
import type { Background } from '../../../chat/tasks/background.js';
import { Job } from '../../../platform/jobs/job.js';
import type { Rest } from '../../../platform/jobs/rest.js';
import type { OtherNode } from './node-reports.js';

/** Milliseconds between two looks at the clock, and the gap between two that counts as an interruption. */
const interval = 1_000;
const maxGap = 5_000;
/** Milliseconds without a majority that lose no call, as in an election: the web port stays open, and refused calls are stored later. */
const maxUnready = 2_500;

/**
 * Since when the cluster could take calls without an interruption. A start, a lost majority, a suspended machine and a jump of
 * the clock each interrupt a node, and the uptime of another node bridges that. It runs on every node, so that a new leader
 * knows, and it stores nothing.
 */
export class Uptime implements Background {
  /** The end of this node's last interruption, as of the last call to `since`. */
  ownSince: Time = 0;
  private readonly job: Job;
  private lastLook: Time = -Infinity;
  private unreadySince: Time | undefined;
  private upSince: Time = 0;

  constructor(
    private readonly now: () => Time,
    private readonly isReady: () => boolean,
    private readonly otherNodes: () => readonly OtherNode[],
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
    const hasGap = Math.abs(now - this.lastLook) > maxGap;
    if (hasGap || now - (this.unreadySince ?? now) > maxUnready) this.interrupt();
    this.lastLook = now;
    this.unreadySince = isReady ? undefined : hasGap ? -Infinity : (this.unreadySince ?? now);
    // A report from before the known span would hide a gap between the two.
    for (const { availableSince = Infinity, heardTime } of this.otherNodes())
      if (heardTime >= this.upSince && heardTime <= now)
        this.upSince = Math.min(this.upSince, availableSince);
    return this.upSince;
  }

  /** For a failure that readiness doesn't show. */
  interrupt(): void {
    this.ownSince = this.now();
    this.upSince = this.ownSince;
  }
}
