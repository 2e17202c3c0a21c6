import { setTimeout as sleep } from 'node:timers/promises';
import { retry } from '../../platform/retry/retry.js';
import { withReadBarrier } from '../../storage/kv/read-barrier.js';
import { Refusal } from '../../rpc/refusal.js';

/** Milliseconds. Longer than an election, and shorter than the 30 s that Slack's Python client waits. */
const timeout = 20_000;
const interval = 250;

/**
 * Repeats an idempotent change until its outcome is known or the time is over. Slack's clients repeat a failed request
 * without an id, which would make the change twice.
 */
export async function settle<T>(
  change: () => Promise<T>,
  signal: AbortSignal = AbortSignal.timeout(timeout),
): Promise<T> {
  return retry(
    async (failures) => (failures === 0 ? change() : withReadBarrier(change)),
    async (error, failures) => {
      const { code, reason, retryDelay } = Refusal.from(error).error;
      // Status 429 after an unknown outcome would also make the client repeat.
      const isTemporary = code === 'UNAVAILABLE' || (failures > 0 && retryDelay !== undefined);
      if (!isTemporary || reason === 'SHUTTING_DOWN' || signal.aborted) throw error;
      await sleep(interval);
    },
  );
}
