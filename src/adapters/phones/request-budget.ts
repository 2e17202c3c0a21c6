import type { Rate } from '../../chat/concurrency/rate-limit.js';
import { hour, minute } from '../../platform/time/durations.js';

/** From the most to the least important. */
export type RequestKind = 'first' | 'repeat' | 'cleanup';

/** The share of the burst that a kind of request leaves for more important ones. */
const reserves = { repeat: 1 / 4, cleanup: 1 / 2 };

/**
 * Estimates how much of a provider's rate limit is left. The operator may have lifted the limit, so the estimate never holds
 * back a first page, and holds back repeats only within an hour of a refusal.
 */
export class RequestBudget {
  private left: number;
  private time: number;
  private refusalTime = -Infinity;

  /** `rate`: the provider's documented limit. `elapsed`: a monotonic clock. */
  constructor(
    private readonly rate: Rate,
    private readonly elapsed: () => number,
  ) {
    this.left = rate.burst;
    this.time = elapsed();
  }

  /** Counts the request and returns 0, or returns the milliseconds for which it has to wait. */
  take(kind: RequestKind): number {
    this.refill();
    const isFree = kind === 'first' || (kind === 'repeat' && this.time - this.refusalTime >= hour);
    const missing = isFree ? 0 : this.rate.burst * reserves[kind] + 1 - this.left;
    if (missing > 0) return Math.ceil((missing * minute) / this.rate.perMinute);
    this.left = Math.max(0, this.left - 1);
    return 0;
  }

  /** The provider has refused a request because of its limit. */
  noteRefusal(): void {
    this.refill();
    this.left = 0;
    this.refusalTime = this.time;
  }

  private refill(): void {
    const now = this.elapsed();
    this.left = Math.min(this.rate.burst, this.left + ((now - this.time) * this.rate.perMinute) / minute);
    this.time = now;
  }
}
