import { setTimeout as sleep } from 'node:timers/promises';
import type { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import { EtcdError } from '../../cluster/etcd-client/etcd-error.js';
import type { NodeDirectory } from '../peers/node-directory.js';
import { requestSecretRotation } from '../peers/node-secrets.js';
import { stepTime } from '../peers/secret-reconciler.js';

const deadline = 3_000;
const pollInterval = 250;
/** Milliseconds. A rotation has two pauses, and may have to wait for an earlier one. */
const timeout = 8 * stepTime;

/** The cluster's part in `admin rotate-secrets`. */
export class ClusterSecrets {
  constructor(
    private readonly client: Pick<EtcdClient, 'txn'>,
    private readonly directory: Pick<NodeDirectory, 'secrets'>,
  ) {}

  /** Has the nodes replace the secrets of their requests. Returns false if the old ones are not refused in time. */
  async rotate(signal: AbortSignal | undefined): Promise<boolean> {
    let isRequested = false;
    for (const end = performance.now() + timeout; performance.now() < end;) {
      try {
        // A request of unknown outcome is repeated: at worst, the secrets are replaced twice.
        if (!isRequested) await this.client.txn({ success: [requestSecretRotation] }, { deadline });
        isRequested = true;
        const { requestRevision, next, previous } = await this.directory.secrets.read(false);
        if (requestRevision === 0n && !next && !previous) return true;
      } catch (error) {
        if (!(error instanceof EtcdError)) throw error;
      }
      await sleep(pollInterval, undefined, { signal });
    }
    return false;
  }
}
