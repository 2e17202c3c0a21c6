// This folder runs on every platform, and every layer may import it.

/** Milliseconds between attempts: a delay that doubles from `first` up to `longest`, or a list whose last delay repeats. */
export type Schedule = { readonly first: number; readonly longest: number } | readonly [number, ...number[]];

/** Milliseconds to wait after a failure. `failures`: the number of failures in a row before this one. */
export function backOffDelay(failures: number, schedule: Schedule): number {
  if (!('first' in schedule)) return schedule[Math.min(failures, schedule.length - 1)] ?? schedule[0];
  // Without a limit, the factor would reach Infinity, and a first delay of 0 would become NaN.
  return Math.min(schedule.first * 2 ** Math.min(failures, 30), schedule.longest);
}

/**
 * Multiplies a delay by a random factor between `from` and `to`, so that callers that failed together do not return
 * together. `fraction`: like the result of Math.random.
 */
export function withJitter(
  delay: number,
  { from, to } = { from: 0.5, to: 1.5 },
  fraction = Math.random(),
): number {
  return delay * (from + (to - from) * fraction);
}
