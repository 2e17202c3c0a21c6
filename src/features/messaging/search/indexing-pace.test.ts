import { expect, it } from 'vitest';
import { IndexingPace } from './indexing-pace.js';

it('keeps up with new messages without a rest', () => {
  const pace = new IndexingPace();
  pace.note(2_000);
  expect([pace.restAfter(1_000, 0, 100), pace.restAfter(1_000, 100, 200)]).toEqual([0, 0]);
  expect(pace.restAfter(1_000, 200, 300)).toBe(200);
});

it.each([
  [0, 200],
  [50, 950],
  [100, 1_350],
])('rests longer from a backlog, the more people write: %i messages a second', (rate, rest) => {
  const pace = new IndexingPace();
  pace.note(rate);
  expect(pace.restAfter(1_000, 900, 1_000)).toBeCloseTo(rest);
});

it('rests again soon after an overload, and never for long', () => {
  const pace = new IndexingPace();
  pace.note(1_000_000);
  expect(pace.restAfter(10_000, 0, 100)).toBe(0);
  expect(pace.restAfter(1_000, 100, 60_000)).toBe(5_000);
});

it('lets new messages wait if it has to yield', () => {
  const pace = new IndexingPace();
  pace.note(2_000);
  expect(pace.restAfter(1_000, 900, 1_000, true)).toBe(1_500);
});
