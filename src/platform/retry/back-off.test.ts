import { expect, it } from 'vitest';
import { backOffDelay, withJitter, type Schedule } from './back-off.js';

const delaysOf = (schedule: Schedule) =>
  [0, 1, 2, 3, 4, 5_000].map((failures) => backOffDelay(failures, schedule));

it('a delay doubles up to the longest', () => {
  expect(delaysOf({ first: 100, longest: 500 })).toEqual([100, 200, 400, 500, 500, 500]);
  expect(delaysOf({ first: 100, longest: 30 })).toEqual([30, 30, 30, 30, 30, 30]);
});

it('a delay stays finite after any number of failures', () => {
  expect(backOffDelay(5_000, { first: 0, longest: 500 })).toBe(0);
  expect(backOffDelay(5_000, { first: 1, longest: Infinity })).toBeLessThan(Infinity);
});

it('the last delay of a list repeats', () => {
  expect(delaysOf([50, 200, 1_000])).toEqual([50, 200, 1_000, 1_000, 1_000, 1_000]);
});

it('jitter spreads a delay over its range, by default by half in each direction', () => {
  expect([0, 0.5, 1].map((fraction) => withJitter(100, undefined, fraction))).toEqual([50, 100, 150]);
  expect([0, 0.5, 1].map((fraction) => withJitter(100, { from: 1, to: 0.5 }, fraction))).toEqual([
    100, 75, 50,
  ]);
});
