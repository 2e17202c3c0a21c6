import { ClientError } from '../client-error.js';
import type { Clock } from './clock.js';

/**
 * Runs an action with a time limit in milliseconds. Rejects with CONNECTION_LOST at the limit, or with the outer
 * signal's reason if that one aborts, even if the action goes on. The action's own signal aborts at the same time.
 */
export async function withTimeout<T>(
  clock: Clock,
  limit: number,
  outer: AbortSignal | undefined,
  action: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  outer?.throwIfAborted();
  const inner = new AbortController();
  const done = new AbortController();
  const forward = () => inner.abort(outer?.reason);
  outer?.addEventListener('abort', forward);
  const stopped = new Promise<never>((_, reject) => {
    inner.signal.addEventListener('abort', () => reject(inner.signal.reason as Error));
  });
  void clock.wait(limit, done.signal).then(() => {
    if (!done.signal.aborted) inner.abort(ClientError.lost());
  });
  try {
    return await Promise.race([action(inner.signal), stopped]);
  } finally {
    // Without a reason, each call would pay for an exception with its stack.
    done.abort('done');
    outer?.removeEventListener('abort', forward);
  }
}
