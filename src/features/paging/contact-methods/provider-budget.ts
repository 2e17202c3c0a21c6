import { delayOf, dueAfter, type Rate } from '../../../chat/concurrency/rate-limit.js';
import { within } from '../../../chat/concurrency/within.js';
import { hour, minute } from '../../../platform/time/durations.js';
import { isReserveOnly, limitedDelay, reserveOf, type SendClass } from './budget-rules.js';
import type { Quota } from './paging-providers.js';

/** Milliseconds after which a send reads the quota again, because other nodes and programs use it too. */
const quotaLifetime = 15_000;
/** Milliseconds for which a known quota outlasts reads that fail, so that one error doesn't release the reserve. */
const quotaMemory = 10 * minute;
/** Milliseconds that a send waits for a read. */
const maxReadWait = 2_000;
/** Milliseconds for which a refusal stops the lower classes, if the provider names no time, and at most. */
const pauses = { usual: 5_000, longest: 5 * minute };

type Dependencies = {
  /** A monotonic clock. */
  readonly elapsed: () => number;
  /** The provider's documented limit on requests. */
  readonly rate: Rate | undefined;
  /** Never throws. */
  readonly readQuota: () => Promise<Quota | undefined>;
};

/** What this node knows of one provider's limits. It may be wrong, so it never holds back a first notification. */
export class ProviderBudget {
  private quota: Quota | undefined;
  private readTime = -Infinity;
  private knownTime = -Infinity;
  private reading: Promise<void> | undefined;
  /** When the rate's full burst is available again. */
  private due = -Infinity;
  private refusalTime = -Infinity;
  private pauseEnd = -Infinity;

  constructor(private readonly dependencies: Dependencies) {}

  get isLow(): boolean {
    return this.quota !== undefined && isReserveOnly(this.quota);
  }

  /** Counts a request and returns 0, or returns the milliseconds for which it has to wait. */
  async take(sendClass: SendClass): Promise<number> {
    if (sendClass !== 'first') {
      this.refresh(quotaLifetime);
      if (this.reading) await within(maxReadWait, this.reading);
      const wait = this.waitOf(sendClass);
      if (wait > 0) return wait;
    }
    this.use(1);
    if (this.quota) this.quota = { ...this.quota, left: this.quota.left - 1 };
    return 0;
  }

  /** Starts to read the quota, unless that was done within `maxAge` milliseconds. */
  refresh(maxAge: number): void {
    if (this.reading || this.now() - this.readTime < maxAge) return;
    this.readTime = this.now();
    this.reading = this.dependencies.readQuota().then((quota) => {
      if (quota) this.knownTime = this.now();
      if (quota || this.now() - this.knownTime > quotaMemory) this.quota = quota;
      this.reading = undefined;
    });
  }

  /** The provider has answered with 429. `retryAfter`: milliseconds for which it asks to wait. */
  noteRefusal(retryAfter = pauses.usual): void {
    this.refusalTime = this.now();
    this.pauseEnd = this.refusalTime + Math.min(retryAfter, pauses.longest);
    this.drain();
  }

  /** Assumes that nothing is left of the rate's burst. */
  drain(): void {
    this.use(Infinity);
  }

  private waitOf(sendClass: SendClass): number {
    const { quota } = this;
    const { rate } = this.dependencies;
    const now = this.now();
    if (quota && quota.left <= reserveOf(sendClass, quota.most)) return limitedDelay;
    // The operator may have lifted the rate limit, so only cleanup relies on it without a recent refusal.
    const isRated = rate && (sendClass === 'cleanup' || now - this.refusalTime < hour);
    const delay = isRated ? delayOf(rate, this.due, now, reserveOf(sendClass, rate.burst)) : 0;
    return Math.ceil(Math.max(delay, this.pauseEnd - now));
  }

  private use(amount: number): void {
    const { rate } = this.dependencies;
    if (rate) this.due = dueAfter(rate, this.due, this.now(), amount);
  }

  /** In whole milliseconds, because a rounding error would look like a clock that was set back. */
  private now(): number {
    return Math.floor(this.dependencies.elapsed());
  }
}
