import { SpaceLevel } from '../../api/holdfast/v1/cluster_pb.js';
import type { Cluster } from '../../node/status/cluster.js';

export type CommitSource = Pick<Cluster, 'ready' | 'cachedNode' | 'node'>;

/**
 * `refused`: the database is full or has a corruption alarm, so no other node can commit either. `unavailable`: this server
 * cannot use the store, but other nodes may.
 */
export type CommitState = 'working' | 'refused' | 'unavailable';

/** Whether the store would take a message through this server, as far as it knows without asking the others. */
export async function commitState(cluster: CommitSource): Promise<CommitState> {
  // A single server reads its store for its status, which may hang if the store has failed.
  const status = cluster.cachedNode ?? (cluster.ready ? await cluster.node() : undefined);
  if (status?.space === SpaceLevel.FULL || status?.diverged) return 'refused';
  return cluster.ready ? 'working' : 'unavailable';
}
