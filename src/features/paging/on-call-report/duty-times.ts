import { yieldToEventLoop } from '../../../chat/concurrency/yield-to-event-loop.js';
import type { Time } from '../../../chat/context/types.js';
import { day } from '../../../platform/time/durations.js';
import type { Coverage } from '../on-call/coverage.js';

/** Milliseconds whose shifts are computed without yielding to other requests. */
const slice = 14 * day;

/** It includes `start`, but not `end`. */
export type Interval = { readonly start: Time; readonly end: Time };

/** When each person was on call in a period, by account id. */
export class DutyTimes {
  /** In order, and without overlaps. */
  readonly intervals = new Map<string, readonly Interval[]>();
  readonly schedules = new Map<string, readonly string[]>();

  constructor(private readonly period: Interval) {}

  async add(coverage: Coverage, signal?: AbortSignal): Promise<void> {
    const found = new Map<string, Interval[]>();
    for (let from = this.period.start; from < this.period.end; from += slice) {
      const until = Math.min(from + slice, this.period.end);
      for (const { accountId, start, end } of coverage.shifts(from, until)) {
        const own = found.get(accountId) ?? [];
        own.push({ start: Math.max(start, from), end: Math.min(end, until) });
        found.set(accountId, own);
      }
      await yieldToEventLoop();
      signal?.throwIfAborted();
    }
    for (const [accountId, own] of found) {
      this.intervals.set(accountId, united([...(this.intervals.get(accountId) ?? []), ...own]));
      this.schedules.set(accountId, [...(this.schedules.get(accountId) ?? []), coverage.schedule.name]);
    }
  }

  has(accountId: string, time: Time): boolean {
    const own = this.intervals.get(accountId) ?? [];
    let [low, high] = [0, own.length];
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if ((own[middle]?.end ?? Infinity) <= time) low = middle + 1;
      else high = middle;
    }
    return (own[low]?.start ?? Infinity) <= time;
  }
}

function united(intervals: Interval[]): readonly Interval[] {
  const union: Interval[] = [];
  for (const next of intervals.sort((a, b) => a.start - b.start)) {
    const last = union.at(-1);
    if (!last || last.end < next.start) union.push(next);
    else if (last.end < next.end) union[union.length - 1] = { start: last.start, end: next.end };
  }
  return union;
}
