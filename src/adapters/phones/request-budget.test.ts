import { expect, it } from 'vitest';
import { RequestBudget } from './request-budget.js';
import type { RequestKind } from './request-budget.js';

function budget() {
  const clock = { now: 0 };
  const one = new RequestBudget({ burst: 60, perMinute: 12 }, () => clock.now);
  const granted = (kind: RequestKind) =>
    Array.from({ length: 100 }, () => one.take(kind)).filter((wait) => wait === 0).length;
  return { clock, one, granted };
}

it('leaves half of the burst to pages', () => {
  const { clock, one, granted } = budget();
  expect([granted('cleanup'), one.take('cleanup')]).toEqual([30, 5_000]);
  clock.now += 10_000;
  expect(granted('cleanup')).toBe(2);
});

it('holds back no page on a guess', () => {
  const { granted } = budget();
  expect([granted('first'), granted('repeat'), granted('cleanup')]).toEqual([100, 100, 0]);
});

it('leaves a quarter to first pages for an hour after a refusal', () => {
  const { clock, one, granted } = budget();
  one.noteRefusal();
  expect([granted('first'), granted('repeat')]).toEqual([100, 0]);
  clock.now += 300_000;
  expect(granted('repeat')).toBe(45);
  clock.now += 3_300_000;
  expect(granted('repeat')).toBe(100);
});
