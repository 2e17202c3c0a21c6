// Values in the forms that the on-call file uses. For rules, see `formatRule`.
import type { Time } from '../../../client/types.js';
import { minutesPerDay, minutesPerWeek, type WeeklyWindow } from '../../../model/content/on-call.js';
import { zoneOf } from '../../../platform/time/time-zone.js';
import { WallClock } from '../../../platform/time/wall-clock.js';
import { instantOf } from '../../../platform/time/zone-offsets.js';
import { offsetText } from '../../../platform/time/zoned-text.js';
import { durationText, restrictionTexts } from '../on-call/layer-options.js';

/** Such as `0s`, `90s`, `5m` or `1w`. */
export function lengthText(seconds: number): string {
  return seconds > 0 && seconds % 60 === 0 ? durationText(seconds / 60) : `${seconds}s`;
}

/** Whether a time names a day, unlike `8h` or `monday 9:00`. */
export function isDate(text: string): boolean {
  return /^\d{4}-\d\d-\d\d/.test(text.trim());
}

/** The local time, such as `2027-01-04T09:00`. It has an offset only in the second pass of a repeated hour. */
export function timeText(time: Time, timeZone: string): string {
  if (WallClock.zoneNamed(timeZone) === undefined) return new Date(time).toISOString();
  const zone = zoneOf(timeZone);
  const offset = zone.offsetAt(time);
  const local = new Date(time + offset).toISOString().replace(/(:00\.000|\.000|0*)Z$/, '');
  return local + (instantOf(zone, time + offset) === time ? '' : offsetText(offset));
}

/** Joins the same hours on consecutive days, as in `mon-fri 09:00-17:00`. */
export function hoursTexts(windows: readonly WeeklyWindow[]): string[] {
  const lengthOf = ([start, end]: WeeklyWindow): number => (end - start + minutesPerWeek) % minutesPerWeek;
  const runs: { readonly first: WeeklyWindow; last: WeeklyWindow; days: number }[] = [];
  for (const window of windows) {
    const run = runs.at(-1);
    const follows = run && window[0] === (run.last[0] + minutesPerDay) % minutesPerWeek;
    if (
      follows &&
      run.days < 7 &&
      lengthOf(window) === lengthOf(run.last) &&
      lengthOf(window) <= minutesPerDay
    )
      Object.assign(run, { last: window, days: run.days + 1 });
    else runs.push({ first: window, last: window, days: 1 });
  }
  const partsOf = (window: WeeklyWindow): string[] => {
    // Twice, because a single window can have a preset's name.
    const [long = ''] = restrictionTexts([window, window]);
    return long.split(/[ -]/);
  };
  return runs.map(({ first, last, days }) => {
    const [day, opens, endDay, closes] = partsOf(first);
    if (lengthOf(first) > minutesPerDay) return `${day} ${opens}-${endDay} ${closes}`;
    const range = days === 1 ? day : `${day}-${partsOf(last)[0]}`;
    return `${range} ${opens}-${closes === '00:00' ? '24:00' : closes}`;
  });
}
