import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { Job, type JobOptions } from './job.js';
import { Rest } from './rest.js';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers());

const advance = async (time: number) => vi.advanceTimersByTimeAsync(time);

/** The rest is on at 3,000 ms, when the job starts. Returns the times of its runs. */
async function startResting(options: Partial<JobOptions>) {
  const rest = new Rest();
  rest.noteCalm();
  await advance(3_000);
  rest.noteCalm();
  const starts: number[] = [];
  const run = () => void starts.push(performance.now());
  const job = new Job({ name: 'test', observer: undefined, interval: 500, rest, run, ...options });
  job.start();
  onTestFinished(() => void job.close());
  return { rest, starts };
}

it('begins only after three calm seconds in a row', async () => {
  const rest = new Rest();
  rest.noteCalm();
  await advance(2_000);
  rest.interrupt();
  rest.noteCalm();
  await advance(2_000);
  rest.noteCalm();
  expect(rest.isOn).toBe(false);
  await advance(1_000);
  rest.noteCalm();
  expect(rest.isOn).toBe(true);
});

it.each([
  [{ interval: 250 }, [6_000, 9_000, 12_000]],
  [{ interval: 5_000 }, [9_000]],
  [{ interval: 7_000 }, [10_000]],
  [{ interval: 4_000, isBusy: () => true }, [7_000, 11_000]],
])('lets a job with %o run at %j', async (options, expected) => {
  const { starts } = await startResting(options);
  await advance(10_000);
  expect(starts).toEqual(expected);
});

it.each([
  [100, [3_500, 4_000, 4_500]],
  [1_000, [4_000, 4_500, 5_000, 5_500]],
])('goes on as if there had been no rest when it ends after %i ms', async (time, expected) => {
  const { rest, starts } = await startResting({});
  await advance(time);
  rest.interrupt();
  await advance(1_600);
  expect(starts).toEqual(expected);
});
