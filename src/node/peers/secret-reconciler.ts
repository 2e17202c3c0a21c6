import type { Logger } from 'pino';
import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import { randomSecret, type NodeSecrets, type StoredSecrets } from './node-secrets.js';

/** Milliseconds between the steps of a rotation, in which every node that works reads the secrets several times. */
export const stepTime = 5_000;

type Member = Pick<ClusterMember, 'id' | 'name'>;

export type SecretReconcilerDependencies = {
  readonly secrets: NodeSecrets;
  readonly listMembers: () => Promise<readonly Member[]>;
  readonly elapsed: () => number;
  readonly logger: Pick<Logger, 'info'>;
};

/**
 * Replaces the nodes' secrets once a member that knew them is gone. New secrets are first accepted, then used, and then the
 * old ones are refused, so nodes that are one step apart understand each other. Every node reconciles.
 */
export class SecretReconciler {
  private seen = { revision: -1n, at: 0 };

  constructor(private readonly dependencies: SecretReconcilerDependencies) {}

  /** Takes at most one step. The arguments may be out of date. Throws EtcdError or EngineError. */
  async reconcile(cached: StoredSecrets, cachedMembers: readonly Member[]): Promise<void> {
    const { secrets, listMembers, logger } = this.dependencies;
    if (!this.stepFor(cached, cachedMembers)) return;
    // After this read, the member's own view is current.
    const stored = await secrets.read(false);
    const members = await listMembers();
    const { holders, current, next, previous } = stored;
    const ids = members.map(({ id }) => id);
    const step = this.stepFor(stored, members);
    if (step === 'record')
      await secrets.write(stored, { holders: [...new Set([...holders, ...ids])], next, previous });
    if (step === 'accept')
      await secrets.write(stored, {
        holders: ids,
        next: { secret: randomSecret(), commitSecret: randomSecret() },
      });
    if (step === 'use') await secrets.write(stored, { holders, previous: current }, next);
    if (step === 'retire' && (await secrets.write(stored, { holders })))
      logger.info({}, "the nodes' secrets have been rotated");
  }

  private stepFor(
    stored: StoredSecrets,
    members: readonly Member[],
  ): 'record' | 'accept' | 'use' | 'retire' | undefined {
    const { holders, next, previous, revision, requestRevision } = stored;
    const now = this.dependencies.elapsed();
    if (revision !== this.seen.revision) this.seen = { revision, at: now };
    if (members.some(({ id }) => !holders.includes(id))) return 'record';
    if (next ?? previous) {
      if (now - this.seen.at < stepTime) return undefined;
      return next ? 'use' : 'retire';
    }
    const isDue = requestRevision > 0n || holders.length > members.length;
    return isDue ? 'accept' : undefined;
  }
}
