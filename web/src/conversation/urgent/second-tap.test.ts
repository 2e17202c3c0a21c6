import { expect, it } from 'vitest';
import { isSecondTap } from './second-tap.js';

const tap = (timeStamp: number, clientY: number, detail = 1) =>
  isSecondTap({ timeStamp, clientX: 100, clientY, detail });

it('recognizes a double tap by its time and place, also if the browser does not count it', () => {
  expect([tap(0, 100), tap(300, 110)]).toEqual([false, true]);
  expect([tap(2_000, 100), tap(2_300, 300), tap(3_000, 300)]).toEqual([false, false, false]);
  expect(tap(3_800, 300, 2)).toBe(true);
});

it('lets keys through', () => {
  expect([tap(9_000, 0, 0), tap(9_100, 0, 0)]).toEqual([false, false]);
});
