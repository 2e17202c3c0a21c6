import { expect, it } from 'vitest';
import { firstRecovered } from './recovery.js';

it.each<[string, (second: number) => number, number | undefined]>([
  ['no harm', () => 10, 0],
  ['a slow start', (second) => (second < 8 ? 500 : 10), 8_000],
  ['one lucky probe', (second) => (second < 8 && second !== 1 ? 500 : 10), 8_000],
  ['one slow probe', (second) => (second === 12 ? 500 : 10), 0],
  ['a lost probe', (second) => (second === 12 ? Infinity : 10), 13_000],
  ['a lasting relapse', (second) => (second < 8 ? 10 : 500), undefined],
  ['a recovery that is too recent', (second) => (second < 25 ? 500 : 10), undefined],
])('judges %s', (_, duration, expected) => {
  const probes = Array.from({ length: 30 }, (__, i) => ({ start: i * 1_000, end: i * 1_000 + duration(i) }));
  expect(firstRecovered(probes, 20, 30_000)?.start).toBe(expected);
});
