import { expect, it } from 'vitest';
import { noOrder } from './acme-tables.js';
import { DnsChallenges, challengeDelay } from './dns-challenges.js';

it('serves many queries from one read, and has new values before the CA is told', async () => {
  const world = { time: 0, reads: 0, keyAuthorization: '' };
  const readOrder = async () => {
    world.reads += 1;
    return Promise.resolve({ ...noOrder, keyAuthorization: world.keyAuthorization });
  };
  const challenges = new DnsChallenges({ readOrder }, '*.chat.test', () => world.time);
  for (; world.time < 100; world.time += 1) expect(await challenges.values()).toEqual([]);
  world.keyAuthorization = 'one two';
  world.time = challengeDelay;
  expect([await challenges.values(), world.reads]).toEqual([['one', 'two'], 2]);
});
