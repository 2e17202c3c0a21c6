import { setTimeout as sleep } from 'node:timers/promises';
import type { ImportTarget } from '../../model/imports.js';
import { backOffDelay } from '../../platform/retry/back-off.js';
import { retry } from '../../platform/retry/retry.js';
import { Refusal } from '../../rpc/refusal.js';

const pauses = { first: 100, longest: 5_000 };
/** About five minutes. */
const maxFailures = 65;

/**
 * Waits for a cluster that elects a leader or is busy. Every method of an import is safe to repeat. Throws only ChatError,
 * as the API would, or the signal's reason.
 */
export function patientTarget(target: ImportTarget, signal: AbortSignal): ImportTarget {
  const patient =
    <Request, Response>(method: (request: Request) => Promise<Response>) =>
    async (request: Request) =>
      retry(
        async () => {
          signal.throwIfAborted();
          return method(request);
        },
        async (cause, failures) => {
          signal.throwIfAborted();
          const { error } = Refusal.from(cause);
          const mayPass = error.code === 'UNAVAILABLE' || error.retryDelay !== undefined;
          if (!mayPass || failures >= maxFailures) throw error;
          await sleep(backOffDelay(failures, pauses), undefined, { signal });
        },
      );
  const methods = Object.entries(target) as [string, (request: unknown) => Promise<unknown>][];
  return Object.fromEntries(
    methods.map(([name, method]) => [name, patient(method)]),
  ) as unknown as ImportTarget;
}
