import { firstWhere } from '../../../platform/sorted/first-where.js';
import { yieldToEventLoop } from '../../../chat/concurrency/yield-to-event-loop.js';
import type { Time } from '../../../chat/context/types.js';
import { emptySplit, sumOf, type Split } from '../../../model/content/on-call-report.js';
import { day } from '../../../platform/time/durations.js';
import type { Coverage } from '../on-call/coverage.js';
import type { ReportPeriod } from './report-period.js';

/** Milliseconds whose shifts are computed and held at once. */
const slice = 14 * day;

/** It includes `start`, but not `end`. */
type Interval = { readonly start: Time; readonly end: Time };

type Duty = { milliseconds: Split; readonly schedules: Set<string>; readonly intervals: Interval[] };

/** `since`: earlier shifts don't count. */
export type CountedSchedule = { readonly coverage: Coverage; readonly since: Time };

/** How long each person was on call in a period. Time in several shifts at once counts once. */
export class DutyTimes {
  /** By account id. */
  readonly people = new Map<string, Duty>();

  /** `keepsIntervals`: `has` needs them, but those of all schedules could take too much memory. */
  constructor(
    private readonly period: ReportPeriod,
    private readonly keepsIntervals: boolean,
  ) {}

  /** Adds the shifts before `now`. */
  async add(schedules: readonly CountedSchedule[], now: Time, signal?: AbortSignal): Promise<void> {
    const last = Math.min(this.period.end, now);
    for (let from = this.period.start; from < last; from += slice) {
      const until = Math.min(from + slice, last);
      const found = new Map<Duty, Interval[]>();
      for (const { coverage, since } of schedules) {
        const first = Math.max(from, since);
        for (const { accountId, start, end } of coverage.shifts(first, until)) {
          const duty = this.dutyOf(accountId);
          const own = found.get(duty) ?? [];
          own.push({ start: Math.max(start, first), end: Math.min(end, until) });
          found.set(duty, own);
          duty.schedules.add(coverage.schedule.name);
        }
        await yieldToEventLoop();
        signal?.throwIfAborted();
      }
      for (const [duty, own] of found) {
        const union = united(own);
        const splits = union.map(({ start, end }) => this.period.split(start, end));
        duty.milliseconds = sumOf([duty.milliseconds, ...splits]);
        if (this.keepsIntervals) duty.intervals.push(...union);
        await yieldToEventLoop();
      }
    }
  }

  has(accountId: string, time: Time): boolean {
    const own = this.people.get(accountId)?.intervals ?? [];
    return (own[firstWhere(own, ({ end }) => end > time)]?.start ?? Infinity) <= time;
  }

  private dutyOf(accountId: string): Duty {
    const duty = this.people.get(accountId) ?? {
      milliseconds: emptySplit,
      schedules: new Set(),
      intervals: [],
    };
    this.people.set(accountId, duty);
    return duty;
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
