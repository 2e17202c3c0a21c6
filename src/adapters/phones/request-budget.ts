import type { Rate } from '../../chat/concurrency/rate-limit.js';
import { delayOf, dueAfter } from '../../chat/concurrency/rate-limit.js';
import { hour } from '../../platform/time/durations.js';

/** From the most to the least important. */
export type RequestKind = 'first' | 'repeat' | 'cleanup';

/** The share of the burst that a kind of request leaves for more important ones. */
const reserves = { repeat: 1 / 4, cleanup: 1 / 2 };

/**
 * Estimates how much of a provider's rate limit is left. The operator may have lifted the limit, so the estimate never holds
 * back a first page, and holds back repeats only within an hour of a refusal.
 */
export class RequestBudget {
  private due = -Infinity;
  private refusalTime = -Infinity;

  /** `rate`: the provider's documented limit. `elapsed`: a monotonic clock. */
  constructor(
    private readonly rate: Rate,
    private readonly elapsed: () => number,
  ) {}

  /** Counts the request and returns 0, or returns the milliseconds for which it has to wait. */
  take(kind: RequestKind): number {
    const { rate } = this;
    const now = this.now();
    const isFree = kind === 'first' || (kind === 'repeat' && now - this.refusalTime >= hour);
    const delay = isFree ? 0 : Math.ceil(delayOf(rate, this.due, now, rate.burst * reserves[kind]));
    if (delay === 0) this.due = dueAfter(rate, this.due, now);
    return delay;
  }

  /** The provider has refused a request because of its limit. */
  noteRefusal(): void {
    this.refusalTime = this.now();
    this.due = dueAfter(this.rate, this.due, this.refusalTime, this.rate.burst);
  }

  /** In whole milliseconds, because a rounding error would look like a clock that was set back. */
  private now(): number {
    return Math.floor(this.elapsed());
  }
}
