import { backOffDelay } from '../../platform/retry/back-off.js';

/** Milliseconds between attempts. They start again after `reset` without one. */
const delays = { first: 2_000, longest: 60_000, reset: 120_000 };

/** Spaces out the attempts to replace a leader, because each one pauses writing. */
export class Attempts {
  private last = -Infinity;
  private count = 0;

  /** `now`: milliseconds of a monotonic clock. */
  constructor(private readonly now: () => number) {}

  get isDue(): boolean {
    return this.now() - this.last >= backOffDelay(this.count - 1, delays);
  }

  note(): void {
    this.count = this.now() - this.last < delays.reset ? this.count + 1 : 1;
    this.last = this.now();
  }

  forget(): void {
    this.last = -Infinity;
  }
}
