import type { LRUCache } from 'lru-cache';
import type { Time } from '../context/types.js';
import { lruCache } from './lru-cache.js';

/** A rate limit: `burst` units at once, then `perMinute`. */
export type Rate = { readonly burst: number; readonly perMinute: number };

/** Milliseconds per unit. */
function interval({ perMinute }: Rate): number {
  return 60_000 / perMinute;
}

/**
 * Milliseconds until one more unit is allowed; 0: now. Uses the generic cell rate algorithm (ITU-T I.371):
 * its only state is `due`, the time at which the full burst is available again. If the clock was set back,
 * the delay is never longer than the rate itself allows. `reserve`: units that must stay available.
 */
export function delayOf(rate: Rate, due: Time, now: Time, reserve = 0): number {
  const ahead = due - now;
  if (ahead > rate.burst * interval(rate)) return 0;
  return Math.max(0, ahead - (rate.burst - 1 - reserve) * interval(rate));
}

/** The new `due` after using more units. */
export function dueAfter(rate: Rate, due: Time, now: Time, amount = 1): Time {
  const longest = now + rate.burst * interval(rate);
  return Math.min(longest, Math.max(due, now) + amount * interval(rate));
}

/** Applies a rate limit to each of many names, in memory. Forgets the least recently used names. */
export class RateLimit {
  private readonly dues: LRUCache<string, Time>;

  constructor(
    private readonly rate: Rate,
    private readonly now: () => Time,
    /** Maximum number of names to remember. */
    max = 100_000,
  ) {
    this.dues = lruCache(max);
  }

  /** Milliseconds until `name` may use a unit; 0: now. */
  delay(name: string): number {
    return delayOf(this.rate, this.dues.get(name) ?? 0, this.now());
  }

  /** Uses units even if the limit does not allow them. */
  take(name: string, amount = 1): void {
    this.dues.set(name, dueAfter(this.rate, this.dues.get(name) ?? 0, this.now(), amount));
  }
}
