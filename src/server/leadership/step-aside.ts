// A leader that should not lead hands over. That needs a successor with the whole log and a member that responds, which
// the fault itself may rule out. The leader then suspends its member until the others have elected a new leader. Unlike a
// restart, that needs nothing from a broken disk, so the member's vote is back at once.
import type { Logger } from 'pino';
import { backOffDelay } from '../../platform/retry/back-off.js';
import type { Fitness } from './fitness.js';
import type { Candidacies, LeaderPlacement } from './leader-placement.js';

/** Milliseconds between attempts, because each pauses writing. They start again after `reset` without one. */
const retries = { first: 2_000, longest: 60_000, reset: 120_000 };

export type StepAsideDependencies = {
  readonly fitness: Pick<Fitness, 'asideReason'>;
  readonly placement: Pick<LeaderPlacement, 'successors' | 'transfer' | 'transfers'>;
  /** Whether a voter's Raft port accepts a connection, which takes only small packets. */
  readonly isListening: (nodeId: string) => Promise<boolean>;
  /** Suspends the member until another node leads, or for a few seconds. Returns whether the member has lost the lead. */
  readonly forceElection: () => Promise<boolean>;
  /** Monotonic. */
  readonly now: () => number;
  readonly logger: Pick<Logger, 'warn'>;
};

const explanations = {
  unfit: 'this node is only partly working',
  probation: 'this node has only just recovered',
  operator: 'an operator asked this node to step down',
};

/** Takes the lead from a node that is unfit, has just recovered, or was told to step down. */
export class StepAside {
  private attempt = { at: -Infinity, count: 0 };

  constructor(private readonly dependencies: StepAsideDependencies) {}

  /** Lets the next step try at once. */
  hurry(): void {
    this.attempt = { at: -Infinity, count: 0 };
  }

  /** Call this while the member leads. `others`: what every other voter has just responded. */
  async step(appliedIndex: number, others: Candidacies, isDispensable: boolean): Promise<void> {
    const { fitness, placement, forceElection, now, logger } = this.dependencies;
    const why = fitness.asideReason;
    const waited = now() - this.attempt.at;
    if (why === undefined || waited < backOffDelay(this.attempt.count - 1, retries)) return;
    const reason = why === 'operator' ? why : 'unfit';
    const [to] = placement.successors(others, appliedIndex);
    const hasMoved = to !== undefined && (await placement.transfer(to, reason, explanations[why]));
    const isPressing = why === 'unfit' || (why === 'operator' && to !== undefined);
    if (!hasMoved && isPressing && isDispensable) {
      logger.warn({ reason }, `suspending etcd so that the other nodes elect a leader: ${explanations[why]}`);
      placement.transfers[reason][(await forceElection()) ? 'moved' : 'failed'] += 1;
    } else if (to === undefined) return;
    this.attempt = { at: now(), count: waited < retries.reset ? this.attempt.count + 1 : 1 };
  }

  /**
   * Whether the others are a fit majority without this node. `hasBadLinks`: commits are held up on their way, so a voter
   * that has not responded may still be fit.
   */
  async isDispensable(others: Candidacies, hasBadLinks: boolean): Promise<boolean> {
    const { isListening } = this.dependencies;
    const votes = await Promise.all(
      [...others].map(async ([id, other]) =>
        other ? other.fit || other.eligible : hasBadLinks && isListening(id),
      ),
    );
    return votes.filter(Boolean).length > (others.size + 1) / 2;
  }
}
