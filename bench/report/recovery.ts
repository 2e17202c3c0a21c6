import { median } from './statistics.js';

/** A send or a page, in milliseconds of `performance.now()`. `end` is Infinity until the probe has succeeded. */
export type Probe = { readonly start: number; end: number };

/** Milliseconds beyond the limit after which a single probe shows an outage, whatever the median is. */
const stall = 2_000;
/** Milliseconds of good probes that prove a recovery. */
const proof = 5_000;

export function durations(probes: readonly Probe[], now: number): number[] {
  return probes.map(({ start, end }) => Math.min(end, now) - start);
}

/**
 * Returns the first probe of a lasting recovery, if there is one yet. That probe is within `limit` milliseconds. So are the
 * medians of the next five seconds and of all later probes, and no later probe stalls. `probes`: ordered by start.
 */
export function firstRecovered(probes: readonly Probe[], limit: number, now: number): Probe | undefined {
  const judgedUntil = now - limit - stall;
  const judged = probes.filter(({ start }) => start < judgedUntil);
  const candidates = judged.slice(judged.findLastIndex(({ start, end }) => end - start > limit + stall) + 1);
  return candidates.find((probe, i) => {
    const later = candidates.slice(i);
    const next = later.filter(({ start }) => start < probe.start + proof);
    return (
      probe.start + proof <= judgedUntil &&
      [[probe], next, later].every((some) => median(durations(some, now)) <= limit)
    );
  });
}
