import { expect, it } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { challengeDelay } from './answer.js';
import { ChallengeReader, maxChallengeAge } from './challenge-reader.js';

it('lets queries share a read, but none that began long before them', async () => {
  const reads: ((values: string[]) => void)[] = [];
  const load = async () => new Promise<string[]>((resolve) => reads.push(resolve));
  let now = 0;
  const reader = new ChallengeReader(load, () => now, 60_000);
  const first = reader.read();
  await eventually('the first read', () => reads.length === 1);
  now = maxChallengeAge;
  const later = Promise.all([reader.read(), reader.read()]);
  reads[0]?.(['old']);
  await eventually('the second read', () => reads.length > 1);
  reads[1]?.(['new']);
  expect([await first, await later, reads.length]).toEqual([['old'], [['new'], ['new']], 2]);
});

it('gives up on a read that hangs, and reads again for the next query', async () => {
  const results = [new Promise<string[]>(() => undefined), Promise.resolve(['value'])];
  let now = 0;
  const reader = new ChallengeReader(
    async () => results.shift() ?? [],
    () => now,
    50,
  );
  await expect(reader.read()).rejects.toThrow('timed out');
  now = maxChallengeAge;
  expect(await reader.read()).toEqual(['value']);
});

it('serves many queries from one read, and has new values before the CA is told', async () => {
  const world = { time: 0, reads: 0, values: [] as string[] };
  const load = async () => {
    world.reads += 1;
    return Promise.resolve(world.values);
  };
  const reader = new ChallengeReader(load, () => world.time);
  for (; world.time < 100; world.time += 1) expect(await reader.read()).toEqual([]);
  world.values = ['one', 'two'];
  world.time = challengeDelay;
  expect([await reader.read(), world.reads]).toEqual([['one', 'two'], 2]);
});
