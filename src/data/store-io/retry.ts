import { UnreadablePack } from '../../chat/errors/unreadable-pack.js';
import { backOffDelay } from '../../platform/retry/back-off.js';
import { retry } from '../../platform/retry/retry.js';
import { StoreError } from '../../storage/kv/store-error.js';
import { requireLost } from './require-lost.js';

/** Resolves after this number of milliseconds. A parameter, so that tests need not wait. */
export type Wait = (milliseconds: number) => Promise<void>;

const delays = [50, 100, 250, 500, 1_000] as const;
/** These take about 30 seconds in total, longer than a cluster needs to elect a leader. */
const attempts = 32;

/** Repeats a call while the store is unreachable. Throws the error of the last attempt. */
export async function withRetries<T>(wait: Wait, call: () => Promise<T>): Promise<T> {
  return retry(call, async (error, failures) => {
    // The client of a bucket has repeated its request already.
    if (error instanceof UnreadablePack) requireLost(error.cause);
    if (!(error instanceof StoreError) || !error.retryable || failures === attempts) throw error;
    await wait(backOffDelay(failures, delays));
  });
}
