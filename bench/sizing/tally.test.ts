import { expect, test } from 'vitest';
import { Tally, recoveredAfter } from './tally.js';

const second = (deliveries: number[], succeeded = 1) =>
  Object.assign(new Tally(), { calls: 1, succeeded, expected: 2, deliveries });

test('slow and missing deliveries are late, and a load with refused calls is not carried', () => {
  expect(Tally.sum([second([250, 251]), second([])]).timely).toBe(0.25);
  expect(second([1, 1], 0).carried).toBe(false);
});

test('one good second is no recovery', () => {
  const [good, bad] = [second([1, 1]), second([1])];
  expect(recoveredAfter([good, bad, good, good, good])).toBe(2);
  expect(recoveredAfter([bad, good, good])).toBeUndefined();
});
