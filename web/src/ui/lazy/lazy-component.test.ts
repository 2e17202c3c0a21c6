import { expect, it, onTestFinished, vi } from 'vitest';
import { LazyComponent, ChunkLoadError, lazy, prefetch } from './lazy-component.js';

const Part = () => null;

/** Of which the first tries fail. */
function failing(times: number) {
  let tries = 0;
  const later = new LazyComponent(() => {
    tries += 1;
    return tries <= times ? Promise.reject(new TypeError('failed to fetch')) : Promise.resolve(Part);
  });
  return { later, tries: () => tries };
}

it('is fetched once', async () => {
  const { later, tries } = failing(0);
  expect(await Promise.all([later.load(), later.load()])).toEqual([Part, Part]);
  expect(tries()).toBe(1);
});

it('fails until it is tried again, and then no more', async () => {
  const { later, tries } = failing(1);
  const first = await later.load().catch((error: unknown) => error);
  await expect(later.load()).rejects.toBe(first);
  expect(tries()).toBe(1);
  if (!(first instanceof ChunkLoadError)) throw first;
  first.retry();
  expect(await later.load()).toBe(Part);
  // One that asks late takes nothing away.
  first.retry();
  expect(await later.load()).toBe(Part);
  expect(tries()).toBe(2);
});

it('is fetched ahead as soon as it can be', async () => {
  const { later, tries } = failing(3);
  let waits = 0;
  await later.prefetch({ wait: () => Promise.resolve(void (waits += 1)) });
  expect([tries(), waits]).toEqual([4, 3]);
  expect(await later.load()).toBe(Part);
});

it('is fetched ahead even if a part that arrives late declares it', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const [early, late] = [vi.fn(async () => Promise.resolve(Part)), vi.fn(async () => Promise.resolve(Part))];
  lazy(early);
  prefetch();
  expect(early).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(early).toHaveBeenCalledOnce();
  lazy(late);
  await vi.advanceTimersByTimeAsync(0);
  expect(late).toHaveBeenCalledOnce();
});
