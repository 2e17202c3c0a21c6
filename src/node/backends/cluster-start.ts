// What a node waits for between the start of its member and its first request. Each wait ends with a StoreError or an
// EtcdError if the node is stopped.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import { pkiFiles } from '../../cluster/certs/pki-files.js';
import { EtcdError } from '../../cluster/etcd-client/etcd-error.js';
import type { RequestAdmission } from '../../cluster/etcd-supervisor/admission-plan.js';
import { EngineError } from '../../cluster/etcd-supervisor/engine-error.js';
import { retry } from '../../platform/retry/retry.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { ServiceClock } from '../clock/service-clock.js';
import { JoinError } from '../enrolment/join-error.js';

/** Milliseconds between attempts while the store does not answer. */
const retryInterval = 500;
/** Milliseconds between checks of a condition, and until it counts as late. */
const checkInterval = 100;
const lateAfter = 15_000;

export function admissionClient(nodeFolder: string, logger: Pick<Logger, 'warn'>): RequestAdmission {
  return async (nodes, signal) => {
    const { requestAdmission } = await import('../enrolment/request-admission.js');
    const onWait = (reason: string): void => logger.warn({}, `this node is waiting to join: ${reason}`);
    return requestAdmission({ files: pkiFiles(nodeFolder), nodes, signal, onWait }).catch(
      (cause: unknown) => {
        throw cause instanceof JoinError ? new EngineError('REMOVED', cause.message, { cause }) : cause;
      },
    );
  };
}

/** Repeats an attempt while the store cannot be reached. */
export async function retryStore<T>(signal: AbortSignal, attempt: () => Promise<T>): Promise<T> {
  return retry(attempt, async (error) => {
    const passing = error instanceof StoreError || error instanceof EtcdError;
    if (!passing || signal.aborted) throw error;
    await sleep(retryInterval);
  });
}

export async function awaitCondition(
  signal: AbortSignal,
  condition: (isLate: boolean) => boolean | Promise<boolean>,
): Promise<void> {
  const late = performance.now() + lateAfter;
  while (!(await retryStore(signal, async () => condition(performance.now() > late)))) {
    if (signal.aborted) throw new StoreError('CLOSED', 'the node was stopped during startup');
    await sleep(checkInterval);
  }
}

/** A node whose clock is wrong must not date or expire anything by it, not even in its first second. */
export async function awaitTime(
  signal: AbortSignal,
  clock: ServiceClock,
  logger: Pick<Logger, 'warn'>,
): Promise<void> {
  await awaitCondition(signal, (isLate) => isLate || clock.known);
  if (clock.known) return;
  logger.warn(
    { clock: new Date() },
    'this node cannot serve until it has compared its clock with the other nodes. ' +
      "Check the network, and check that the certificates are valid according to this machine's clock.",
  );
  await awaitCondition(signal, () => clock.known);
}
