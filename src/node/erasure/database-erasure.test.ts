import { expect, it, onTestFinished, vi } from 'vitest';
import { DatabaseErasure } from './database-erasure.js';

const hour = 3_600_000;

function start() {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  const store = {
    deletedSince: undefined as number | undefined,
    erase: vi.fn(async () => Promise.resolve(void (store.deletedSince = undefined))),
  };
  const erasure = new DatabaseErasure('standalone', store, { info: vi.fn(), warn: vi.fn() });
  erasure.start();
  onTestFinished(async () => {
    await erasure.close();
    vi.useRealTimers();
  });
  return { store, erasure };
}

it('erases once within a day of a deletion, and never without one (G8)', async () => {
  const { store } = start();
  await vi.advanceTimersByTimeAsync(25 * hour);
  expect(store.erase).not.toHaveBeenCalled();
  store.deletedSince = performance.now();
  await vi.advanceTimersByTimeAsync(23 * hour);
  expect(store.erase).toHaveBeenCalledOnce();
});

it('tells the operator after a day why it cannot erase, and keeps trying', async () => {
  const { store, erasure } = start();
  store.erase.mockRejectedValue(new Error('the disk is full'));
  store.deletedSince = performance.now();
  await vi.advanceTimersByTimeAsync(23 * hour);
  expect(erasure.conditions).toEqual([]);
  await vi.advanceTimersByTimeAsync(hour);
  expect(erasure.conditions).toMatchObject([
    { id: 'ERASURE_OVERDUE', message: 'Deleted data is still in the database, because the disk is full.' },
  ]);
  store.erase.mockReset();
  await vi.advanceTimersByTimeAsync(hour);
  expect(erasure.conditions).toEqual([]);
});
