import { expect, it } from 'vitest';
import { WorkPace } from '../../../chat/concurrency/work-pace.js';
import { indexingLimits, indexingRest } from './indexing-rest.js';

function paceAfter(messages: number) {
  const pace = new WorkPace(indexingLimits);
  pace.note(messages, 0);
  return pace;
}

/** A step of 100 ms. */
const step = (ended: number, messages = 1_000) => ({ messages, began: ended - 100, ended });

it('keeps up with new messages without a rest', () => {
  const pace = paceAfter(2_000);
  expect([indexingRest(pace, step(100)), indexingRest(pace, step(200))]).toEqual([0, 0]);
  expect(indexingRest(pace, step(10_000))).toBe(200);
});

it.each([
  [0, 200],
  [50, 1_000],
  [100, 1_500],
])('rests longer from a backlog, the more people write: %i messages a second', (rate, rest) => {
  const pace = new WorkPace(indexingLimits);
  for (let i = 1; i <= 5 * rate; i += 1) pace.note(1, (i * 1_000) / rate);
  pace.settle(Infinity);
  expect(indexingRest(pace, step(5_000)) / rest).toBeCloseTo(1, 1);
});

it('rests again soon after an overload, and never for long', () => {
  const pace = paceAfter(1_000_000);
  expect(indexingRest(pace, step(100, 10_000))).toBe(0);
  expect(indexingRest(pace, { messages: 1_000, began: 100, ended: 60_000 })).toBe(5_000);
});

it('lets new messages wait if it has to yield', () => {
  expect(indexingRest(paceAfter(2_000), { ...step(1_000), yields: true })).toBe(1_500);
});
