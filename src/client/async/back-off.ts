import { backOffDelay, withJitter } from '../../platform/retry/back-off.js';
import type { Random } from './random.js';

/**
 * Milliseconds to wait after a failure. The time doubles with each further failure, up to `longest`. Up to half of it
 * is subtracted at random, so that clients that failed together do not return together. `failures`: the number of
 * failures before this one.
 */
export function backOff(
  failures: number,
  limits: { first: number; longest: number },
  random: Random,
): number {
  return withJitter(backOffDelay(failures, limits), { from: 1, to: 0.5 }, random.fraction());
}

/** The delay that a server has asked for, plus up to a quarter at random. In milliseconds. */
export function askedDelay(delay: number, random: Random): number {
  return withJitter(delay, { from: 1, to: 1.25 }, random.fraction());
}
