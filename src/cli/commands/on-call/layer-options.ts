import { InvalidArgumentError } from 'commander';
import { ambiguityError } from '../../../client/input/typed-duration.js';
import { typedClock, typedDuration, typedWeekday } from '../../../client/input/typed-time.js';
import { typedHours } from '../../../client/input/weekly-hours.js';
import {
  minutesPerDay,
  minutesPerWeek,
  restrictionPresets,
  type WeeklyWindow,
} from '../../../model/content/on-call.js';

const days = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];
const presets = new Map<string, readonly WeeklyWindow[]>([
  ...Object.entries(restrictionPresets),
  ['always', []],
]);
const longForm = /^([a-z]+) ([^-]+)-([a-z]+) ([^-]+)$/;
/** `9-5` would last until the next morning. */
const bareHour = /(?<![\d:])\d+(?![\d:]|\s*[ap]m)/;

/** Parses `--every`. Throws InvalidArgumentError. */
export function turnHours(text: string): number {
  const hours = (typedDuration(text) ?? NaN) / 3_600_000;
  if (Number.isInteger(hours)) return hours;
  throw new InvalidArgumentError(
    ambiguityError(text) ?? 'Use whole hours, days or weeks, such as 12h, 1d or 2w.',
  );
}

export function durationText(minutes: number): string {
  const units = [
    [minutesPerWeek, 'w'],
    [minutesPerDay, 'd'],
    [60, 'h'],
  ] as const;
  const [size, unit] = units.find(([one]) => minutes % one === 0) ?? [1, 'm'];
  return `${minutes / size}${unit}`;
}

/** Parses one `--only`, and adds it to the earlier ones. Throws InvalidArgumentError. */
export function restrictions(typed: string, earlier: readonly WeeklyWindow[] = []): readonly WeeklyWindow[] {
  const text = typed.trim().toLowerCase();
  const windows = presets.get(text) ?? (bareHour.test(text) ? [] : windowsIn(text));
  if (windows.length > 0 && windows.every(([start, end]) => start >= 0 && end >= 0 && start !== end))
    return [...earlier, ...windows];
  if (text === 'always') return [];
  throw new InvalidArgumentError(
    "Use office-hours, weeknights, weekends, always, or a window such as 'mon-fri 18:00-08:00' or 'fri 18:00-mon 08:00'.",
  );
}

/** An unknown day or time gives NaN. */
function windowsIn(text: string): readonly WeeklyWindow[] {
  const at = (day: number, minutes: number): number => (day * minutesPerDay + minutes) % minutesPerWeek;
  const edge = (day = '', time = ''): number => at(typedWeekday(day) ?? NaN, typedClock(time) ?? NaN);
  const [isLong, firstDay, firstTime, lastDay, lastTime] = longForm.exec(text) ?? [];
  if (isLong) return [[edge(firstDay, firstTime), edge(lastDay, lastTime)]];
  return (typedHours(text) ?? []).flatMap(({ days: numbers, start, end }) =>
    numbers.map((day): WeeklyWindow => [at(day - 1, start), at(end <= start ? day : day - 1, end)]),
  );
}

/** In forms that `restrictions` reads. */
export function restrictionTexts(windows: readonly WeeklyWindow[]): readonly string[] {
  const preset = [...presets].find(([, one]) => one.length > 0 && one.join() === windows.join());
  const text = (minute: number): string =>
    `${days[Math.floor(minute / minutesPerDay)] ?? ''} ${new Date(minute * 60_000).toISOString().slice(11, 16)}`;
  return preset ? [preset[0]] : windows.map(([start, end]) => `${text(start)}-${text(end)}`);
}
