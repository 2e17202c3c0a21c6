import type { ClusterMember } from '../../cluster/etcd-supervisor/membership.js';
import type { JoinContext } from './join-context.js';

/** Milliseconds for which a learner may be down, and for which it may run without catching up. */
const downTimeout = 60_000;
const catchUpTimeout = 3_600_000;

/** Removes a learner that has never started, has died or is stuck, because no other node can join meanwhile. */
export class LearnerReconciler {
  private watched: { readonly id: string; readonly since: number; lastUp: number } | undefined;

  constructor(
    private readonly context: JoinContext,
    private readonly leads: () => boolean,
    /** A monotonic clock, in milliseconds. */
    private readonly elapsed: () => number,
  ) {}

  async reconcile(): Promise<void> {
    const { membership, isUp } = this.context;
    const learner = this.leads() ? (await membership.list()).find((one) => one.learner) : undefined;
    if (learner?.id !== this.watched?.id) this.watched = undefined;
    if (!learner) return;
    const now = this.elapsed();
    this.watched ??= { id: learner.id, since: now, lastUp: now };
    if (await isUp(learner)) this.watched.lastUp = now;
    if (now - this.watched.lastUp >= downTimeout) await this.evict(learner, 'stopped responding');
    else if (now - this.watched.since >= catchUpTimeout)
      await this.evict(learner, 'did not catch up in time');
  }

  private async evict({ id, name, address, started }: ClusterMember, reason: string): Promise<void> {
    const { store, membership, logger } = this.context;
    // A node that is being repaired has no token with which it could come back.
    if ((await this.context.currentRepair?.())?.address === address) return;
    if (!(await membership.current()).some((one) => one.id === id && one.learner)) return;
    // A rotation refuses changes, but has also deleted all enrolments.
    if (!started && (await store.read()).enrolments.some(({ memberId }) => memberId === id)) {
      await store.change(({ tokens, enrolments }) => {
        for (const enrolment of enrolments.filter(({ memberId }) => memberId === id))
          enrolment.evicted = tokens.some((token) => token.id === enrolment.tokenId && !token.revoked);
      });
    }
    await membership.remove(id);
    logger.warn(
      { address },
      `the joining node ${name || address} ${reason}, so it was removed to let other nodes join`,
    );
  }
}
