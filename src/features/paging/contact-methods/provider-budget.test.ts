import { expect, it } from 'vitest';
import type { SendClass } from './budget-rules.js';
import type { Quota } from './paging-providers.js';
import { ProviderBudget } from './provider-budget.js';

const ntfyRate = { burst: 60, perMinute: 12 };

function start(
  rate?: typeof ntfyRate,
  readQuota = (): Promise<Quota | undefined> => Promise.resolve(undefined),
) {
  const clock = { now: 0.1 };
  const budget = new ProviderBudget({ elapsed: () => clock.now, rate, readQuota });
  /** Of 100 requests at once. */
  const granted = async (...classes: SendClass[]) => {
    const counts: number[] = [];
    for (const one of classes) {
      const waits = await Promise.all(Array.from({ length: 100 }, async () => budget.take(one)));
      counts.push(waits.filter((wait) => wait === 0).length);
    }
    return counts;
  };
  return { clock, budget, granted };
}

it('stops each class while a reserve of the quota is left for the higher ones', async () => {
  const { budget, granted } = start(undefined, () => Promise.resolve({ left: 120, most: 120 }));
  expect([await granted('cleanup', 'notice'), budget.isLow]).toEqual([[40, 20], false]);
  expect([await granted('repeat'), budget.isLow]).toEqual([[20], true]);
  expect(await granted('first')).toEqual([100]);
});

it("reserves no third of a month's quota", async () => {
  const { granted } = start(undefined, () => Promise.resolve({ left: 400, most: 10_000 }));
  expect(await granted('repeat')).toEqual([67]);
});

it('keeps the reserve for ten minutes while the quota cannot be read', async () => {
  const answers: Quota[] = [{ left: 6, most: 250 }];
  const { clock, granted } = start(undefined, () => Promise.resolve(answers.pop()));
  for (const count of [0, 0, 100]) {
    expect(await granted('repeat')).toEqual([count]);
    clock.now += 360_000;
  }
});

it("doesn't let a first notification wait for the quota", async () => {
  const { budget } = start(undefined, () => new Promise(() => undefined));
  budget.refresh(0);
  expect(await budget.take('first')).toBe(0);
});

it('applies the documented rate only to cleanup, until the provider refuses a request', async () => {
  const { clock, budget, granted } = start(ntfyRate);
  expect(await granted('cleanup', 'notice', 'repeat')).toEqual([20, 100, 100]);
  budget.noteRefusal();
  expect(await granted('first', 'repeat')).toEqual([100, 0]);
  clock.now += 300_000;
  expect(await granted('notice', 'repeat')).toEqual([30, 10]);
  clock.now += 3_300_000;
  expect(await granted('repeat')).toEqual([100]);
});

it('holds back the lower classes for as long as a provider asks', async () => {
  const { clock, budget } = start();
  budget.noteRefusal(20_000);
  expect([await budget.take('repeat'), await budget.take('first')]).toEqual([20_000, 0]);
  clock.now += 20_000;
  expect(await budget.take('cleanup')).toBe(0);
});
