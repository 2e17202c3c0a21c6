import type { Time } from '../../../src/client/types.js';
import { timeUnits, unitSeconds, type UnitCount } from '../../../src/platform/time/time-units.js';
import { locale } from '../i18n/language.js';
import { comingTime, dateAndTime } from '../ui/time/long-times.js';
import { daysBetween } from '../ui/time/times.js';

/** In the largest unit that leaves no remainder. */
export function inLargestUnit(seconds: number): UnitCount {
  const unit = timeUnits.findLast((one) => seconds % unitSeconds[one] === 0) ?? 'second';
  return { count: seconds / unitSeconds[unit], unit };
}

/** For example "90 minutes". */
export function spanText(seconds: number, unitDisplay: 'long' | 'short' = 'long'): string {
  const { count, unit } = inLargestUnit(seconds);
  return new Intl.NumberFormat(locale, { style: 'unit', unit, unitDisplay }).format(count);
}

/** A unit starts at two of it, because "26 hours ago" says more about a daily job than "1 day ago". */
export function agoText(time: Time, now: Time): string {
  const seconds = Math.max(1, (now - time) / 1_000);
  const unit = timeUnits.findLast((one) => seconds >= 2 * unitSeconds[one]) ?? 'second';
  return new Intl.RelativeTimeFormat(locale).format(-Math.floor(seconds / unitSeconds[unit]), unit);
}

/** Unlike `comingTime`, it always has the time of day. */
export function momentText(time: Time, now: Time): string {
  return daysBetween(now, time) < 7 ? comingTime(time, now) : dateAndTime(time);
}
