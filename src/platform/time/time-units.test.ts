import { expect, it } from 'vitest';
import { durationInWords } from './time-units.js';

it.each([
  [0, '0 seconds'],
  [1.9, '1 second'],
  [100, '1 minute 40 seconds'],
  [3_605, '1 hour'],
  [3_900, '1 hour 5 minutes'],
  [2 * 86_400 + 3_660, '2 days 1 hour'],
])('puts %d seconds into words', (seconds, words) => {
  expect(durationInWords(seconds)).toBe(words);
});
