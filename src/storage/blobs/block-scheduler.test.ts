import { expect, it } from 'vitest';
import { BlockScheduler, type Purpose } from './block-scheduler.js';

/** An event loop that only goes on when the test says so. */
function startLoop() {
  const loop = { time: 0, active: 0, idle: 0, rests: [] as number[] };
  let end: () => void = () => undefined;
  const turns = new BlockScheduler({
    now: () => loop.time,
    use: () => loop,
    round: async () => new Promise<void>((resolve) => (end = resolve)),
    sleep: async (time) => Promise.resolve(loop.rests.push(time)),
  });
  const begun: string[] = [];
  const ask = (name: string, purpose: Purpose = 'client') =>
    void turns.next(purpose).then(() => begun.push(name));
  /** Ends a round in which the event loop was busy and idle for so many milliseconds. */
  const round = async (active = 0, idle = 0) => {
    loop.active += active;
    loop.idle += idle;
    end();
    // Lets everything happen that needs no further round.
    await new Promise((resolve) => setImmediate(resolve));
  };
  return { loop, turns, begun, ask, round };
}

it('begins one block in each round of the event loop, and every second one for another node', async () => {
  const { begun, ask, round } = startLoop();
  for (const name of ['a', 'b', 'c']) ask(name);
  for (const name of ['x', 'y']) ask(name, 'node');
  const counts: number[] = [];
  for (let i = 0; i < 6; i += 1) {
    await round();
    counts.push(begun.length);
  }
  expect(begun).toEqual(['a', 'x', 'b', 'y', 'c']);
  expect(counts).toEqual([2, 3, 4, 5, 5, 5]);
  ask('d');
  await round();
  expect(begun).toHaveLength(6);
});

it('rests between blocks while people write messages, but not for long', async () => {
  const { loop, turns, ask, round } = startLoop();
  for (let i = 0; i < 9; i += 1) ask('a');
  await round(2);
  expect(loop.rests).toEqual([]);
  await round(0, 100);
  turns.noteMessage();
  await round(2);
  // The rest was idle time. What is missing of it is made up for.
  await round(1, 5);
  await round(500);
  await round(1, 5_000);
  expect(loop.rests).toEqual([6, 4, 10]);
  loop.time += 1_001;
  await round(2);
  expect(loop.rests).toHaveLength(3);
});
