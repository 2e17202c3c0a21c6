import { NodeFitness, NodeHealth, NodeRole, type Node } from '../../api/holdfast/v1/cluster_pb.js';

type Peer = Pick<Node, 'id' | 'health' | 'fitness' | 'role'> & {
  readonly conditions: readonly { readonly id: string }[];
  readonly roundTrips: readonly { readonly nodeId: string }[];
};

export type JobView = {
  readonly nodeId: string;
  /** False also while it has a damaged record, which a job may need. */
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
  // Otherwise every node would run the jobs while only Raft connects them.
  const mayStandIn = (reached: readonly string[]): boolean =>
    reached.includes(leaderId) || reached.length + 1 > voters / 2;
  if (leaderId !== nodeId && (isLeaderNew || !mayStandIn(peers.map(({ id }) => id)))) return false;
  const rank = (id: string, fit: boolean): string => `${fit ? 0 : 1} ${id === leaderId ? 0 : 1} ${id}`;
  return !peers.some(({ id, health, fitness, role, conditions, roundTrips }) => {
    if (health !== NodeHealth.HEALTHY || role === NodeRole.LEARNER) return false;
    const standsIn = mayStandIn(roundTrips.map((trip) => trip.nodeId));
    const fit = fitness !== NodeFitness.UNFIT && !conditions.some((one) => one.id === 'RECORD_DAMAGED');
    return (id === leaderId || standsIn) && rank(id, fit) < rank(nodeId, isFit);
  });
}
