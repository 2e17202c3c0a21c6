import { expect, it, onTestFinished, vi } from 'vitest';
import { BucketFailure } from '../errors/unreadable-pack.js';
import { BucketPackFiles } from './bucket-pack-files.js';

function start(method: 'block' | 'blockBytes') {
  vi.useFakeTimers();
  onTestFinished(() => vi.useRealTimers());
  const pending: { resolve: (rows: string) => void; reject: (error: Error) => void }[] = [];
  const block = async (_pack: unknown, index: number) =>
    index === 0 ? 'cached' : new Promise((resolve, reject) => pending.push({ resolve, reject }));
  const files = new BucketPackFiles({ block, blockBytes: block });
  /** The state of a new read after this many milliseconds. */
  const readFor = async (index: number, milliseconds: number) => {
    let state: unknown = 'waiting';
    files[method]({ fileId: 'f' }, index).then(
      (rows) => (state = rows),
      (error: unknown) => (state = error instanceof BucketFailure ? 'given up' : error),
    );
    await vi.advanceTimersByTimeAsync(milliseconds);
    return state;
  };
  return { files, pending, readFor };
}

it('waits for one late file, and for no other until that read has ended', async () => {
  const { pending, readFor } = start('block');
  expect(await readFor(1, 2_000)).toBe('given up');
  expect([await readFor(2, 1), await readFor(0, 1)]).toEqual(['given up', 'cached']);
  // The read that was given up at once is still running.
  pending[0].resolve('late');
  await vi.advanceTimersByTimeAsync(0);
  expect(await readFor(3, 1_999)).toBe('waiting');
});

it('gives late bytes to the next attempt, but not a late failure', async () => {
  const { pending, readFor } = start('blockBytes');
  expect([await readFor(1, 2_000), await readFor(1, 1)]).toEqual(['given up', 'given up']);
  pending[0].reject(new Error('late'));
  await vi.advanceTimersByTimeAsync(0);
  expect(await readFor(1, 2_000)).toBe('given up');
  pending[1].resolve('late');
  expect([await readFor(1, 0), pending.length]).toEqual(['late', 2]);
});

it('gives up a read after 500 ms while an urgent operation runs, also one that began earlier', async () => {
  const { files, pending, readFor } = start('block');
  const earlier = files.block({ fileId: 'f' }, 1).catch(() => 'given up');
  await vi.advanceTimersByTimeAsync(600);
  await files.prioritize(async () => {
    expect([await earlier, await readFor(2, 1)]).toEqual(['given up', 'given up']);
    pending[0].resolve('late');
    await vi.advanceTimersByTimeAsync(0);
    expect(await readFor(3, 499)).toBe('waiting');
    pending[2].resolve('in time');
    expect(await readFor(4, 500)).toBe('given up');
    pending[3].resolve('late');
    await vi.advanceTimersByTimeAsync(0);
  });
  expect(await readFor(5, 1_999)).toBe('waiting');
});
