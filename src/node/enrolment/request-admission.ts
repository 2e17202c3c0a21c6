import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { AdmitResponse } from '../../api/holdfast/internal/v1/join_pb.js';
import { keyFingerprint } from '../../cluster/certs/node-certificate.js';
import type { PkiFolder } from '../../cluster/certs/pki-folder.js';
import type { Peers } from '../../cluster/etcd-supervisor/peers.js';
import { UnreachableError, askCluster, type JoinTarget } from './join-client.js';
import { JoinError } from './join-error.js';

export type AdmissionOptions = {
  readonly files: PkiFolder['files'];
  /** HOST:PORT of the members' peer ports. */
  readonly nodes: readonly string[];
  readonly signal: AbortSignal;
  /** Called whenever the reason for waiting changes. */
  readonly onWait: (reason: string) => void;
};

/** Milliseconds between requests. */
const retryInterval = 1_000;

/**
 * Waits until the cluster has made this enrolled node a learner, and returns the members. Can be repeated until the
 * node's etcd has started. Throws JoinError if the cluster refuses for good, and an AbortError.
 */
export async function requestAdmission({ files, nodes, signal, onWait }: AdmissionOptions): Promise<Peers> {
  const identity = { cert: await readFile(files.cert, 'utf8'), key: await readFile(files.key, 'utf8') };
  const pin = keyFingerprint(await readFile(files.ca, 'utf8'));
  let reason: string | undefined;
  for (;;) {
    const outcome = await ask({ nodes, pin, identity }, signal);
    if (outcome.case === 'admitted') return outcome.value.peers;
    if (outcome.case !== 'wait')
      throw new JoinError(
        outcome.value ??
          'the cluster sent a response that this version does not understand. Install the same version of Holdfast as the cluster.',
      );
    if (outcome.value !== reason) onWait(outcome.value);
    reason = outcome.value;
    await sleep(retryInterval, undefined, { signal });
  }
}

async function ask(target: JoinTarget, signal: AbortSignal): Promise<AdmitResponse['outcome']> {
  try {
    return (await askCluster({ ...target, signal }, async (client) => client.admit({}, { signal }))).outcome;
  } catch (error) {
    if (error instanceof UnreachableError) return { case: 'wait', value: error.message };
    throw error;
  }
}
