import { goal } from './mix.js';

/** What became of the actions that were due in one second. All times are milliseconds since an action was due. */
export class Tally {
  calls = 0;
  succeeded = 0;
  sends = 0;
  acknowledged = 0;
  /** One for each recipient of each send, whether it was accepted or not. */
  expected = 0;
  readonly deliveries: number[] = [];
  /** Of calls refused with a retry delay. */
  readonly refusals: number[] = [];
  /** Why other calls failed. */
  readonly failures: string[] = [];
  /** How late the generator began each action. */
  readonly lags: number[] = [];

  static sum(tallies: readonly Tally[]): Tally {
    const sum = new Tally();
    for (const tally of tallies) {
      for (const key of ['calls', 'succeeded', 'sends', 'acknowledged', 'expected'] as const)
        sum[key] += tally[key];
      for (const key of ['deliveries', 'refusals', 'lags'] as const) sum[key].push(...tally[key]);
      sum.failures.push(...tally.failures);
    }
    return sum;
  }

  /** The share of deliveries in time. Refused and missing ones are late. */
  get timely(): number {
    if (this.expected === 0) return 1;
    return this.deliveries.filter((time) => time <= goal.milliseconds).length / this.expected;
  }

  get carried(): boolean {
    return this.timely >= goal.share && this.succeeded >= goal.share * this.calls;
  }
}

/** The first second from which the goal holds in each of three; undefined if there is none. */
export function recoveredAfter(seconds: readonly Tally[]): number | undefined {
  const first = seconds.findIndex((_, i) => [i, i + 1, i + 2].every((at) => seconds[at]?.carried));
  return first < 0 ? undefined : first;
}
