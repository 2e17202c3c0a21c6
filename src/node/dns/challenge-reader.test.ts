import { expect, it } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { ChallengeReader } from './challenge-reader.js';

it('lets queries share a read, but never one that began before them', async () => {
  const reads: ((values: string[]) => void)[] = [];
  const load = async () => new Promise<string[]>((resolve) => reads.push(resolve));
  const reader = new ChallengeReader(load, 60_000);
  const first = reader.read();
  await eventually('the first read', () => reads.length === 1);
  const later = Promise.all([reader.read(), reader.read()]);
  reads[0]?.(['old']);
  await eventually('the second read', () => reads.length > 1);
  reads[1]?.(['new']);
  expect([await first, await later, reads.length]).toEqual([['old'], [['new'], ['new']], 2]);
});

it('gives up on a read that hangs, and reads again for the next query', async () => {
  const results = [new Promise<string[]>(() => undefined), Promise.resolve(['value'])];
  const reader = new ChallengeReader(async () => results.shift() ?? [], 50);
  await expect(reader.read()).rejects.toThrow('timed out');
  expect(await reader.read()).toEqual(['value']);
});
