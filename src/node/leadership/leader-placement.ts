import type { Logger } from 'pino';
import type { MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import { PlacementPolicy, type LastMove } from './placement-policy.js';
import { byQuorumTime, quorumTime, without, type Topology } from './topology.js';
import type { Vitals } from './vitals.js';

/** Raft entries that a successor may lack. The leader accepts no writes while the successor catches up. */
const maxBacklog = 100;

/** See `GetCandidacyResponse` in node.proto. */
export type Candidacy = {
  readonly eligible: boolean;
  readonly appliedIndex: bigint;
  readonly version: string;
  readonly lastMove?: LastMove | undefined;
  readonly vitals: Vitals;
  readonly sound: boolean;
  readonly unfit: boolean;
  readonly leads: boolean;
  readonly leaderId: string;
};

/** By node id. Undefined: the node has not responded. */
export type Candidacies = ReadonlyMap<string, Candidacy | undefined>;

export async function askCandidacies(
  nodeIds: readonly string[],
  candidacyOf: LeaderPlacementDependencies['candidacyOf'],
): Promise<Candidacies> {
  return new Map(await Promise.all(nodeIds.map(async (id) => [id, await candidacyOf(id)] as const)));
}

type TransferReason = 'distance' | 'blocked' | 'shutdown' | 'unfit' | 'operator';
export type TransferCounts = Record<TransferReason, { moved: number; failed: number }>;

type Member = Pick<MemberStatus, 'leads' | 'term' | 'appliedIndex'>;

export type LeaderPlacementDependencies = {
  readonly nodeId: string;
  readonly version: string;
  readonly topology: () => Topology;
  /** Undefined if the node does not respond. */
  readonly candidacyOf: (nodeId: string) => Promise<Candidacy | undefined>;
  /** Returns whether this node no longer leads. `to`: undefined for any voter. */
  readonly transfer: (to: string | undefined, reason: TransferReason) => Promise<boolean>;
  /** Monotonic. */
  readonly now: () => number;
  readonly logger: Pick<Logger, 'info' | 'warn'>;
};

/** On the leader's node: chooses a successor among the nodes that can lead now, and transfers leadership to it. */
export class LeaderPlacement {
  readonly transfers: TransferCounts = {
    distance: { moved: 0, failed: 0 },
    blocked: { moved: 0, failed: 0 },
    shutdown: { moved: 0, failed: 0 },
    unfit: { moved: 0, failed: 0 },
    operator: { moved: 0, failed: 0 },
  };
  private readonly policy = new PlacementPolicy();

  constructor(private readonly dependencies: LeaderPlacementDependencies) {}

  get lastMove(): LastMove | undefined {
    return this.policy.lastMove(this.dependencies.now());
  }

  /** Call this every second. `lag`: see `Observation`. */
  async step(member: Member | undefined, lag: number): Promise<void> {
    if (!member?.leads) return;
    const { nodeId, now } = this.dependencies;
    const topology = this.dependencies.topology();
    const better = this.policy.observe({ leader: nodeId, term: member.term, topology, lag }, now());
    if (better.length === 0) return;
    const eligible = await this.eligible(without(topology, nodeId), member);
    const to = better.find((id) => eligible.includes(id));
    if (to === undefined || this.policy.isCoolingDown(now())) return;
    this.policy.noteAttempt(now());
    const time = (id: string): string => `${Math.round(quorumTime(topology, id))} ms`;
    await this.transfer(
      to,
      'distance',
      `it reaches a majority in ${time(to)}, compared with ${time(nodeId)} for this node`,
    );
  }

  /** Hands over at once, to the node that is nearest to a majority without this one. */
  async resign(member: Member | undefined, reason: 'blocked' | 'shutdown'): Promise<void> {
    if (!member?.leads) return;
    const { nodeId, topology } = this.dependencies;
    const [to] = await this.eligible(without(topology(), nodeId), member);
    if (reason === 'blocked') await this.transfer(to, reason, "this node's Raft port is blocked");
    // Otherwise etcd chooses a successor when it stops.
    else if (to !== undefined) await this.transfer(to, reason, 'this node is stopping');
  }

  /** The nodes that can lead now, nearest first. Also learns of the attempts of earlier leaders. */
  successors(candidacies: Candidacies, appliedIndex: number): string[] {
    const { nodeId, topology, version, now } = this.dependencies;
    return byQuorumTime(without(topology(), nodeId)).filter((id) => {
      const candidacy = candidacies.get(id);
      if (candidacy?.lastMove) this.policy.adopt(candidacy.lastMove, now());
      if (!candidacy?.eligible || candidacy.appliedIndex < appliedIndex - maxBacklog) return false;
      return candidacy.version.localeCompare(version, 'en', { numeric: true }) >= 0;
    });
  }

  /** Returns whether this node no longer leads. `why`: a clause for the log. */
  async transfer(to: string | undefined, reason: TransferReason, why: string): Promise<boolean> {
    const { transfer, logger } = this.dependencies;
    const moved = await transfer(to, reason);
    this.transfers[reason][moved ? 'moved' : 'failed'] += 1;
    const successor = to ?? 'another node';
    if (moved) logger.info({ to, reason }, `leadership has moved to ${successor}: ${why}`);
    else
      logger.warn(
        { to, reason },
        `could not transfer leadership to ${successor} (reason for the transfer: ${why})`,
      );
    return moved;
  }

  private async eligible({ healthy }: Topology, member: Member): Promise<string[]> {
    const candidacies = await askCandidacies([...healthy.keys()], this.dependencies.candidacyOf);
    return this.successors(candidacies, member.appliedIndex);
  }
}
