// Local time on this device. It replaces the local methods of `Date`, whose rules may be old. The zone data is large, so
// this file starts with the rules of `Date`, and `correctDeviceClock` supplies the current ones.
import { day, hour, minute } from './durations.js';
import { instantOf, type Reading, type TimeZone } from './zone-offsets.js';

/** The rules that `Date` goes by. */
export const dateZone: TimeZone = { offsetAt: (time) => 0 - new Date(time).getTimezoneOffset() * minute };

let zone = dateZone;

export function setDeviceZone(rules: TimeZone): void {
  zone = rules;
}

export const deviceClock = {
  readingAt: (time: number): Reading => time + zone.offsetAt(time),
  timeOf: (reading: Reading): number => instantOf(zone, reading),
};

/** A date whose UTC fields, such as `getUTCHours()`, are the local ones. */
export function localDate(time: number): Date {
  return new Date(deviceClock.readingAt(time));
}

/** The beginning of the day that is `days` after the day of `time`, or a full hour of that day. */
export function dayAfter(time: number, days: number, atHour = 0): number {
  return deviceClock.timeOf((Math.floor(deviceClock.readingAt(time) / day) + days) * day + atHour * hour);
}

/** Such as `2027-01-04T09:00`, the value of a `datetime-local` field. */
export function fieldValue(time: number): string {
  return localDate(time).toISOString().slice(0, 16);
}

/** The reverse of `fieldValue`. NaN if the field is incomplete. */
export function timeOfField(value: string): number {
  return /^\d{4}-\d\d-\d\dT\d\d:\d\d/.test(value) ? deviceClock.timeOf(Date.parse(`${value}Z`)) : NaN;
}
