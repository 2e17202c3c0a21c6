import { expect, test } from 'vitest';
import { BatchDelay } from './batch-delay.js';

test.each([
  { before: 7, took: 3, commits: 1, wait: 0 },
  { before: 64, took: 3, commits: 57, wait: 6 },
  { before: 64, took: 3, commits: 58, wait: 0 },
  { before: 64, took: 900, commits: 1, wait: 15 },
  { before: 513, took: 3, commits: 1, wait: 0 },
])('after $before commits in $took ms, $commits wait $wait ms', ({ before, took, commits, wait }) => {
  let now = 100;
  const delay = new BatchDelay(() => now);
  delay.note(before, took);
  expect(delay.remaining(commits)).toBe(wait);
  now += 15;
  expect(delay.remaining(commits)).toBe(0);
});

test('a lone caller soon stops waiting for those who have left', () => {
  const delay = new BatchDelay(() => 0);
  delay.note(64, 3);
  delay.note(1, 3);
  expect(delay.remaining(1)).toBe(0);
});
