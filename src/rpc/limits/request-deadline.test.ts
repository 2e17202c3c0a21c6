import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { RequestDeadline, clusterRequestTimeout, type RequestKind } from './request-deadline.js';

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
});

/** A call whose work the test ends, with the outcome that its caller has received. */
function running(kind: RequestKind, limited = true) {
  const limit = new RequestDeadline(limited ? clusterRequestTimeout : undefined);
  let finish: (outcome: string) => void = () => undefined;
  const told: string[] = [];
  const work = async () => new Promise<string>((resolve) => (finish = resolve));
  void limit.apply(kind, work).then(
    (outcome) => told.push(outcome),
    (error: unknown) => told.push((error as { reason: string }).reason),
  );
  return { limit, told, finish: (outcome: string) => finish(outcome) };
}

it.each([
  ['read', 'STORE_UNAVAILABLE'],
  ['change', 'OUTCOME_UNKNOWN'],
] as const)('tells whoever waits for a %s once time is up: %s', async (kind, reason) => {
  const { told, finish } = running(kind);
  await vi.advanceTimersByTimeAsync(clusterRequestTimeout - 1);
  expect(told).toEqual([]);
  await vi.advanceTimersByTimeAsync(1);
  expect(told).toEqual([reason]);
  // The caller has already got an error, and the late result does no harm.
  finish('done');
  await vi.advanceTimersByTimeAsync(clusterRequestTimeout);
  expect(told).toEqual([reason]);
});

it('leaves alone what ends in time, what is long, and every call where there is no limit', async () => {
  const calls = [running('change'), running('long'), running('change', false)];
  calls[0]?.finish('done');
  await vi.advanceTimersByTimeAsync(10 * clusterRequestTimeout);
  expect(calls.map(({ told }) => told)).toEqual([['done'], [], []]);
  for (const { finish } of calls) finish('done');
  await vi.advanceTimersByTimeAsync(0);
  expect(calls.map(({ told }) => told)).toEqual([['done'], ['done'], ['done']]);
});

it('does not count a pause, and begins anew after it', async () => {
  const { limit, told } = running('change');
  await vi.advanceTimersByTimeAsync(clusterRequestTimeout - 1);
  limit.pause();
  await vi.advanceTimersByTimeAsync(10 * clusterRequestTimeout);
  limit.resume();
  await vi.advanceTimersByTimeAsync(clusterRequestTimeout - 1);
  expect(told).toEqual([]);
  await vi.advanceTimersByTimeAsync(1);
  expect(told).toEqual(['OUTCOME_UNKNOWN']);
});
