import { expect, it } from 'vitest';
import { BatchPace } from './batch-pace.js';

const transaction = 4;

/** Ten seconds in steps of a millisecond. `looping`: callers that commit again at once. `every`: time between other commits. */
function simulate(looping: number, every = Infinity) {
  let now = 0;
  const spacing = new BatchPace(() => now);
  const total = { batches: 0, commits: 0, longestWait: 0 };
  let queue: { since: number; loops: boolean }[] = [];
  let running: { until: number; commits: typeof queue } | undefined;
  const submit = (loops: boolean) => {
    spacing.noteCommit(queue.length > 0 || running !== undefined);
    queue.push({ since: now, loops });
  };
  for (let i = 0; i < looping; i += 1) submit(true);
  for (; now < 10_000; now += 1) {
    if (running && now >= running.until) {
      const { commits } = running;
      running = undefined;
      for (const { loops } of commits) if (loops) submit(true);
    }
    // Two people happen to write at once.
    if (every < Infinity && (now % every === 0 || now === 501)) submit(false);
    if (running || queue.length === 0 || spacing.remaining(queue.length) > 0) continue;
    spacing.noteStart();
    total.batches += 1;
    total.commits += queue.length;
    total.longestWait = Math.max(total.longestWait, now - (queue[0]?.since ?? now));
    [running, queue] = [{ until: now + transaction, commits: queue }, []];
  }
  return total;
}

it('lets a steady flow of commits share batches, and delays none by more than 25 ms', () => {
  const { batches, commits, longestWait } = simulate(0, 10);
  expect(commits / batches).toBeGreaterThan(2.2);
  expect(longestWait).toBeLessThanOrEqual(25);
});

it('never delays a lone caller', () => {
  expect(simulate(1)).toMatchObject({ commits: 10_000 / transaction, longestWait: 0 });
});

it('costs a few callers that wait for their answers less than a tenth', () => {
  expect(simulate(3).commits).toBeGreaterThan((0.9 * 3 * 10_000) / transaction);
});

it.each([
  { before: 7, took: 3, commits: 1, wait: 0 },
  { before: 64, took: 3, commits: 57, wait: 6 },
  { before: 64, took: 3, commits: 58, wait: 0 },
  { before: 64, took: 900, commits: 1, wait: 15 },
  { before: 513, took: 3, commits: 1, wait: 0 },
])('after $before commits in $took ms, $commits wait $wait ms', ({ before, took, commits, wait }) => {
  let now = 100;
  const pace = new BatchPace(() => now);
  pace.noteEnd(before, took);
  expect(pace.remaining(commits)).toBe(wait);
  now += 15;
  expect(pace.remaining(commits)).toBe(0);
});

it('a lone caller soon stops waiting for those who have left', () => {
  const pace = new BatchPace(() => 0);
  pace.noteEnd(64, 3);
  pace.noteEnd(1, 3);
  expect(pace.remaining(1)).toBe(0);
});
