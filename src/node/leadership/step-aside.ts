// A leader that should not lead hands over. That needs a successor with the whole log and a member that responds, which
// the fault itself may rule out. The leader then asks another node to call an election. Its own member keeps running
// and voting throughout.
import type { Logger } from 'pino';
import { Attempts } from './attempts.js';
import type { Fitness } from './fitness.js';
import type { Candidacies, LeaderPlacement } from './leader-placement.js';

export type StepAsideDependencies = {
  readonly fitness: Pick<Fitness, 'asideReason'>;
  readonly placement: Pick<LeaderPlacement, 'successors' | 'transfer' | 'transfers'>;
  /** Whether a voter's Raft port accepts a connection, which takes only small packets. */
  readonly isListening: (nodeId: string) => Promise<boolean>;
  /** Asks a node to stand for election. Returns whether this node's member has lost the lead. */
  readonly askToCampaign: (nodeId: string) => Promise<boolean>;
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
  readonly attempts: Attempts;
  /** The successor of the last handover, if it failed. A node can look eligible while its Raft stream is stuck. */
  private failed: string | undefined;

  constructor(private readonly dependencies: StepAsideDependencies) {
    this.attempts = new Attempts(dependencies.now);
  }

  /** Call this while the member leads. `others`: what every other voter has just responded. */
  async step(appliedIndex: number, others: Candidacies, isDispensable: boolean): Promise<void> {
    const { fitness, placement, askToCampaign, logger } = this.dependencies;
    const why = fitness.asideReason;
    if (why === undefined || !this.attempts.isDue) return;
    const reason = why === 'operator' ? why : 'unfit';
    const successors = placement.successors(others, appliedIndex);
    const to = successors.find((id) => id !== this.failed) ?? successors[0];
    const hasMoved = to !== undefined && (await placement.transfer(to, reason, explanations[why]));
    this.failed = hasMoved ? undefined : to;
    // A leader that stalls everyone has no eligible successor. The longest log is the one that can win.
    const indexOf = (id: string): number => Number(others.get(id)?.appliedIndex);
    const [sound] = [...others.keys()]
      .filter((id) => others.get(id)?.sound)
      .sort((a, b) => indexOf(b) - indexOf(a));
    const candidate = to ?? (why === 'unfit' ? sound : undefined);
    if (!hasMoved && candidate !== undefined && why !== 'probation' && isDispensable) {
      logger.warn({ to: candidate, reason }, `asking ${candidate} to call an election: ${explanations[why]}`);
      placement.transfers[reason][(await askToCampaign(candidate)) ? 'moved' : 'failed'] += 1;
    } else if (to === undefined) return;
    this.attempts.note();
  }

  /**
   * Whether the others are a fit majority without this node. `hasBadLinks`: commits are held up on their way, so a voter
   * that has not responded may still be fit.
   */
  async isDispensable(others: Candidacies, hasBadLinks: boolean): Promise<boolean> {
    const { isListening } = this.dependencies;
    const votes = await Promise.all(
      [...others].map(async ([id, other]) =>
        other ? other.sound || other.eligible : hasBadLinks && isListening(id),
      ),
    );
    return votes.filter(Boolean).length > (others.size + 1) / 2;
  }
}
