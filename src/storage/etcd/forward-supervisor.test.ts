import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { budgets } from './budgets.js';
import { ForwardSupervisor } from './forward-supervisor.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function setUp() {
  const watched = new Set<AbortController>();
  const supervisor = new ForwardSupervisor({
    begin: () => {
      const call = new AbortController();
      watched.add(call);
      return {
        signal: call.signal,
        abort: () => call.abort(),
        end: () => void watched.delete(call),
        answered: () => undefined,
      };
    },
  });
  const hang = () =>
    new Promise<AbortSignal>((resolve) => {
      void supervisor.run(({ signal }) => new Promise(() => resolve(signal)));
    });
  return { supervisor, watched, hang };
}

test('a request has the time of a commit, even if its neighbour has ended', async () => {
  const { supervisor, hang } = setUp();
  const first = await hang();
  expect(await supervisor.run(({ signal }) => Promise.resolve(signal))).toBe(first);
  vi.advanceTimersByTime(10);
  const later = await hang();
  vi.advanceTimersByTime(budgets.commit - 10);
  expect([first.aborted, later.aborted]).toEqual([true, false]);
});

test('a request shares no watch that has ended or aborted', async () => {
  const { supervisor, watched, hang } = setUp();
  await expect(supervisor.run(() => Promise.reject(new Error('lost')))).rejects.toThrow('lost');
  expect(watched.size).toBe(0);
  const first = await hang();
  for (const call of watched) call.abort();
  expect([first.aborted, (await hang()).aborted]).toEqual([true, false]);
});
