import { expect, it } from 'vitest';
import { Fitness } from './fitness.js';

const slowDisk = { check: 'sync', time: 503.2, others: 2.4 } as const;

function node() {
  const clock = { second: 0 };
  const fitness = new Fitness(() => clock.second * 1_000);
  const secondsIn = (reason: string, isServing = true) => {
    const begin = clock.second;
    while (fitness.asideReason === reason && clock.second < begin + 5_000) {
      clock.second += 1;
      fitness.note(undefined, isServing);
    }
    return clock.second - begin;
  };
  return { clock, fitness, secondsIn };
}

it('stays aside twice as long after each relapse, until it has been fit for an hour (G19)', () => {
  const { clock, fitness, secondsIn } = node();
  const episode = () => {
    fitness.note(slowDisk, true);
    expect(secondsIn('unfit')).toBe(10);
    return secondsIn('probation') / 60;
  };
  expect(Array.from({ length: 7 }, episode)).toEqual([1, 2, 4, 8, 16, 32, 32]);
  clock.second += 3_600;
  expect(episode()).toBe(1);
});

it('does not recover while it is out of service', () => {
  const { fitness, secondsIn } = node();
  fitness.note(slowDisk, true);
  secondsIn('unfit', false);
  expect(fitness.asideReason).toBe('unfit');
});

it('names the node and the cause, in a message that does not change with each measurement', () => {
  const { fitness } = node();
  fitness.note({ ...slowDisk, check: 'read' }, true);
  fitness.note(slowDisk, true);
  fitness.note({ ...slowDisk, time: 900 }, true);
  expect(fitness.conditions('beta').map(({ message }) => message)).toEqual([
    'beta is only partly working. Writing to its disk took at least 503 ms, compared with at most 3 ms on other nodes.',
  ]);
});

it("follows an operator's last request, and raises no condition for it", () => {
  const { fitness, secondsIn } = node();
  fitness.keepAside(900_000);
  fitness.keepAside(30_000);
  expect([fitness.conditions('beta'), secondsIn('operator')]).toEqual([[], 30]);
});
