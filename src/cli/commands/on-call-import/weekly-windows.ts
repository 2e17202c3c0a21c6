import { minutesPerDay, minutesPerWeek, type WeeklyWindow } from '../../../model/content/on-call.js';

/** Minutes since Monday 00:00, and a positive number of minutes. */
export type WeeklySpan = readonly [start: number, length: number];

/** The same hours on these days. Monday is 0. */
export function onDays(start: number, length: number, days = [0, 1, 2, 3, 4, 5, 6]): WeeklySpan[] {
  return days.map((day) => [day * minutesPerDay + start, length]);
}

/** The minutes from `start` to `end` on a clock that wraps after `cycle`. Equal times mean the whole cycle. */
export function lengthBetween(start: number, end: number, cycle: number): number {
  return (((end - start) % cycle) + cycle) % cycle || cycle;
}

/** Sorted, and merged where they touch. None if the spans cover the whole week, which no window can. */
export function weeklyWindows(spans: readonly WeeklySpan[]): readonly WeeklyWindow[] {
  const merged: [start: number, end: number][] = [];
  const sorted = spans
    .map(([start, length]) => [start % minutesPerWeek, length] as const)
    .sort(([a], [b]) => a - b);
  for (const [start, length] of sorted) {
    const last = merged.at(-1);
    if (last && start <= last[1]) last[1] = Math.max(last[1], start + length);
    else merged.push([start, start + length]);
  }
  // The last window can reach into the next week.
  const last = merged.at(-1);
  while (last && merged[0] && merged[0] !== last && merged[0][0] + minutesPerWeek <= last[1]) {
    last[1] = Math.max(last[1], merged[0][1] + minutesPerWeek);
    merged.shift();
  }
  if (merged.some(([start, end]) => end - start >= minutesPerWeek)) return [];
  return merged.map(([start, end]) => [start, end % minutesPerWeek]);
}
