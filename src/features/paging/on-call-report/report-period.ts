import type { Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { minutesPerDay } from '../../../model/content/on-call.js';
import {
  defaultWorkingHours,
  emptySplit,
  maxReportDays,
  type ReportRequest,
  type Split,
  type WeekPart,
  type WorkingHours,
} from '../../../model/content/on-call-report.js';
import { day, minute } from '../../../platform/time/durations.js';
import { WallClock } from '../../../platform/time/wall-clock.js';
import type { Reading } from '../../../platform/time/zone-offsets.js';
import { reportReasons } from './reasons.js';

/** It lasts until the next one starts. `before`: the milliseconds of each part from the period's start to its own. */
type Segment = { readonly start: Time; readonly part: WeekPart; readonly before: Split };

/** A report's days, divided into working hours, nights and weekends. Lengths are real time, so a day can have 25 hours. */
export class ReportPeriod {
  readonly firstDay: string;
  readonly lastDay: string;
  readonly workingHours: WorkingHours;
  readonly start: Time;
  readonly end: Time;
  private readonly segments: Segment[] = [];

  /** Throws REPORT_PERIOD_INVALID or REPORT_HOURS_INVALID. */
  constructor(request: ReportRequest, timeZone: string, now: Time) {
    const clock = new WallClock(timeZone);
    const [first, last] = daysOf(request, clock.readingAt(now));
    this.firstDay = dateOf(first);
    this.lastDay = dateOf(last);
    this.workingHours = checkedHours(request.workingHours ?? defaultWorkingHours);
    this.start = clock.timeOf(first);
    this.end = clock.timeOf(last + day);
    const { days, startMinute, endMinute } = this.workingHours;
    const begin = (part: WeekPart, reading: Reading): void => {
      const [start, previous] = [clock.timeOf(reading), this.segments.at(-1)];
      this.segments.push({ start, part, before: previous ? elapsed(previous, start) : emptySplit });
    };
    for (let midnight = first; midnight <= last; midnight += day) {
      const isWorkingDay = days.includes((new Date(midnight).getUTCDay() + 6) % 7);
      begin(isWorkingDay ? 'night' : 'weekend', midnight);
      if (!isWorkingDay) continue;
      begin('working', midnight + startMinute * minute);
      begin('night', midnight + endMinute * minute);
    }
  }

  /** After the period, the part in which it ends. */
  partAt(time: Time): WeekPart {
    return this.segmentAt(time).part;
  }

  /** The milliseconds of each part between two times within the period. */
  split(start: Time, end: Time): Split {
    const [a, b] = [elapsed(this.segmentAt(start), start), elapsed(this.segmentAt(end), end)];
    return { working: b.working - a.working, night: b.night - a.night, weekend: b.weekend - a.weekend };
  }

  private segmentAt(time: Time): Segment {
    let [low, high] = [0, this.segments.length - 1];
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if ((this.segments[middle]?.start ?? Infinity) <= time) low = middle;
      else high = middle - 1;
    }
    const segment = this.segments[low];
    if (!segment) throw new TypeError('a period has at least one day');
    return segment;
  }
}

function elapsed({ start, part, before }: Segment, time: Time): Split {
  return { ...before, [part]: before[part] + time - start };
}

function daysOf({ firstDay, lastDay }: ReportRequest, today: Reading): readonly [Reading, Reading] {
  const first = firstDay
    ? midnightOf(firstDay)
    : lastDay
      ? monthOf(midnightOf(lastDay), 0)
      : monthOf(today, -1);
  const last = lastDay ? midnightOf(lastDay) : monthOf(first, 1) - day;
  if (!(first <= last && last - first < maxReportDays * day))
    throw new ChatError(reportReasons.REPORT_PERIOD_INVALID);
  return [first, last];
}

/** NaN unless the date exists, and is in this century. */
function midnightOf(date: string): Reading {
  const reading = /^20\d\d-\d\d-\d\d$/.test(date) ? Date.parse(date) : NaN;
  return !Number.isNaN(reading) && dateOf(reading) === date ? reading : NaN;
}

function dateOf(reading: Reading): string {
  return new Date(reading).toISOString().slice(0, 10);
}

/** The start of the month that is `later` months after the reading's. */
function monthOf(reading: Reading, later: number): Reading {
  const date = new Date(reading);
  return Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + later);
}

function checkedHours({ days, startMinute, endMinute }: WorkingHours): WorkingHours {
  const isValid =
    days.length > 0 && days.every((one) => one < 7) && startMinute < endMinute && endMinute <= minutesPerDay;
  if (!isValid) throw new ChatError(reportReasons.REPORT_HOURS_INVALID);
  return { days: [...new Set(days)].sort((a, b) => a - b), startMinute, endMinute };
}
