import { UnreadablePack } from '../../chat/errors/unreadable-pack.js';
import { StoreError } from '../../storage/kv/store-error.js';
import { requireLost } from './require-lost.js';

/** Resolves after this number of milliseconds. A parameter, so that tests need not wait. */
export type Wait = (milliseconds: number) => Promise<void>;

const delays = [50, 100, 250, 500, 1_000];
/** These take about 30 seconds in total, longer than a cluster needs to elect a leader. */
const attempts = 32;

/** Repeats a call while the store is unreachable. Throws the error of the last attempt. */
export async function withRetries<T>(wait: Wait, call: () => Promise<T>): Promise<T> {
  for (let i = 0; ; i += 1) {
    try {
      return await call();
    } catch (error) {
      // The client of a bucket has repeated its request already.
      if (error instanceof UnreadablePack) requireLost(error.cause);
      if (!(error instanceof StoreError) || !error.retryable || i === attempts) throw error;
    }
    await wait(delays[Math.min(i, delays.length - 1)] ?? 0);
  }
}
