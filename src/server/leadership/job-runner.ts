import { NodeFitness, NodeHealth, NodeRole } from '../../api/holdfast/v1/cluster_pb.js';
import type { Node } from '../../api/holdfast/v1/cluster_pb.js';

type Peer = Pick<Node, 'id' | 'health' | 'fitness' | 'role'>;

export type JobView = {
  readonly nodeId: string;
  readonly isFit: boolean;
  readonly leaderId: string;
  /** The last probe of the leader's node may be from before its election, or there may be none yet. */
  readonly isLeaderNew: boolean;
  /** The other nodes that have responded to their last probe. */
  readonly peers: readonly Peer[];
  readonly voters: number;
};

/** Whether the node serves and votes, and has not found itself unfit. */
export function isInGoodOrder({ health, fitness, role }: Peer): boolean {
  return health === NodeHealth.HEALTHY && fitness !== NodeFitness.UNFIT && role !== NodeRole.LEARNER;
}

/**
 * Whether a voter that reaches a majority runs the cluster's jobs. Fit nodes come before unfit ones, then the leader's
 * node, then the lowest id. Each node decides from its own probes, so no one waits for a broken node to let go.
 */
export function runsJobs({ nodeId, isFit, leaderId, isLeaderNew, peers, voters }: JobView): boolean {
  if (leaderId !== nodeId) {
    // Otherwise every node would run the jobs while only Raft connects them.
    const isIsolated = peers.length + 1 <= voters / 2 && !peers.some(({ id }) => id === leaderId);
    if (isLeaderNew || isIsolated) return false;
  }
  const rank = (id: string, fit: boolean): string => `${fit ? 0 : 1} ${id === leaderId ? 0 : 1} ${id}`;
  return !peers.some(
    ({ id, health, fitness, role }) =>
      health === NodeHealth.HEALTHY &&
      role !== NodeRole.LEARNER &&
      // Nodes up to 0.5.0 run all jobs only while they lead.
      (id === leaderId || fitness !== NodeFitness.UNSPECIFIED) &&
      rank(id, fitness !== NodeFitness.UNFIT) < rank(nodeId, isFit),
  );
}
