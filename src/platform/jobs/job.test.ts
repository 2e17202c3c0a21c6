import { AsyncLocalStorage } from 'node:async_hooks';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { Job, type JobOptions } from './job.js';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers());

const advance = async (time: number) => vi.advanceTimersByTimeAsync(time);
const taking = (time: number) => async () => new Promise<void>((resolve) => setTimeout(resolve, time));

/** `starts`: the times at which runs began. */
function start({ run, ...options }: Partial<JobOptions> = {}) {
  const starts: number[] = [];
  const observer = { onStart: vi.fn(), onRun: vi.fn() };
  const job = new Job({
    name: 'test',
    observer,
    interval: 100,
    ...options,
    run: async (lag) => {
      starts.push(performance.now());
      return run?.(lag);
    },
  });
  job.start();
  onTestFinished(() => void job.close());
  return { job, starts, observer };
}

it.each([
  [{}, 30, [100, 230, 360]],
  [{ firstDelay: 0 }, 50, [0, 150, 300]],
  [{ firstDelay: 250 }, 30, [250, 380]],
  [{ fixedRate: true }, 30, [100, 200, 300, 400]],
  [{ fixedRate: true }, 130, [100, 300]],
  [{ interval: Infinity }, 30, []],
])('with %o, begins runs of %i ms at %j', async (options, duration, expected) => {
  const { job, starts } = start({ ...options, run: taking(duration) });
  await advance(10);
  job.start();
  await advance(390);
  expect(starts).toEqual(expected);
});

it.each([
  [1_000, [1_250, 2_150, 3_050, 4_000, 5_000]],
  [1_100, [1_250, 2_350, 3_450, 4_550]],
])(
  'with an interval of %i ms, moves to the common beat early and in small steps: %j',
  async (interval, expected) => {
    const { starts } = start({ interval, firstDelay: 1_250 });
    await advance(5_500);
    expect(starts).toEqual(expected);
  },
);

it('stays on the beat although its runs take time', async () => {
  const { starts } = start({ interval: 500, run: taking(30) });
  await advance(1_900);
  expect(starts).toEqual([500, 1_000, 1_500]);
});

it('backs off after failures, until a run succeeds', async () => {
  const error = new Error('down');
  const run = vi.fn().mockRejectedValueOnce(error).mockRejectedValueOnce(error);
  const onError = vi.fn();
  const { starts } = start({ run, onError, interval: (failures) => 100 * 2 ** failures });
  await advance(800);
  expect(starts).toEqual([100, 300, 700, 800]);
  expect(onError.mock.calls.flat()).toEqual([error, 1, error, 2]);
});

it('is woken earlier, but never later', async () => {
  const { job, starts } = start();
  job.wake(20);
  await advance(10);
  job.wake(20);
  await advance(110);
  expect(starts).toEqual([20, 120]);
});

it('runs once more, afterwards, for all wake-ups during a run', async () => {
  const { job, starts } = start({ firstDelay: 0, interval: Infinity, run: taking(50) });
  job.wake(5);
  job.wake(20);
  await advance(1_000);
  expect(starts).toEqual([0, 55]);
});

it('keeps its cooldown when it is woken during or after a run', async () => {
  const { job, starts } = start({ firstDelay: 0, interval: Infinity, cooldown: 40, run: taking(10) });
  job.wake();
  await advance(70);
  job.wake();
  await advance(1_000);
  expect(starts).toEqual([0, 50, 100]);
});

it('does not run before its start or after its close', async () => {
  const run = vi.fn();
  const unstarted = new Job({ name: 'test', observer: undefined, firstDelay: 0, interval: 1, run });
  unstarted.wake();
  await advance(10);
  for (const job of [unstarted, start({ run }).job]) {
    await job.close();
    job.start();
    job.wake();
  }
  await advance(1_000);
  expect(run).not.toHaveBeenCalled();
});

it('aborts a run, waits for it, and does not report its failure', async () => {
  const onError = vi.fn();
  const run = async (): Promise<void> => {
    await job.sleep(3_600_000);
    await taking(50)();
    job.signal.throwIfAborted();
  };
  const { job, starts, observer } = start({ run, onError });
  await advance(100);
  const closed = job.close().then(() => performance.now());
  await advance(1_000);
  expect([starts, await closed]).toEqual([[100], 150]);
  expect([...onError.mock.calls, ...observer.onRun.mock.calls]).toEqual([]);
});

it('does not hide an error that has no handler', async () => {
  const run = vi.fn().mockRejectedValue(new Error('bug'));
  const job = new Job({ name: 'test', observer: undefined, firstDelay: 0, interval: 1, run });
  job.start();
  await expect(job.close()).rejects.toThrow('bug');
});

it('reports the outcome and the duration of each run', async () => {
  const run = vi.fn<JobOptions['run']>(taking(30));
  run.mockResolvedValueOnce('skipped').mockRejectedValueOnce(new Error('down'));
  const { observer } = start({ run, onError: () => undefined });
  await advance(330);
  expect(observer.onStart.mock.calls).toEqual([['test']]);
  expect(observer.onRun.mock.calls).toEqual([
    ['test', 'skipped', 0],
    ['test', 'error', 0],
    ['test', 'ok', 30],
  ]);
});

it('tells a run how late it is', async () => {
  const run = vi.fn();
  start({ run });
  await advance(100);
  const now = vi.spyOn(performance, 'now').mockReturnValue(900);
  await advance(100);
  now.mockRestore();
  expect(run.mock.calls).toEqual([[0], [700]]);
});

it.each([0, Infinity])(
  'runs outside the request that starts or wakes it (first delay %d)',
  async (firstDelay) => {
    vi.useRealTimers();
    const requests = new AsyncLocalStorage<string>();
    onTestFinished(() => requests.disable());
    const seen = new Promise((resolve) => {
      requests.run('request', () =>
        start({ firstDelay, run: () => resolve(requests.getStore()) }).job.wake(),
      );
    });
    expect(await seen).toBeUndefined();
  },
);

it('lets many tasks sleep at once without a warning', async () => {
  const warn = vi.spyOn(process, 'emitWarning');
  onTestFinished(() => warn.mockRestore());
  const { job } = start();
  await Promise.all([...Array.from({ length: 50 }, async () => job.sleep(3_600_000)), job.close()]);
  expect(warn).not.toHaveBeenCalled();
});

it('does not keep the process alive', () => {
  vi.useRealTimers();
  const before = process.getActiveResourcesInfo();
  void start().job.sleep(100);
  expect(process.getActiveResourcesInfo()).toEqual(before);
});
