import { SpaceLevel } from '../../api/holdfast/v1/cluster_pb.js';
import type { Cluster } from '../status/cluster.js';

export type CommitState = Pick<Cluster, 'ready' | 'cachedNode' | 'node'>;

/** Whether the store would take a message through this server, as far as it knows without asking the others. */
export async function canCommit(cluster: CommitState): Promise<boolean> {
  if (!cluster.ready) return false;
  const { space, diverged } = cluster.cachedNode ?? (await cluster.node());
  return space !== SpaceLevel.FULL && diverged !== true;
}
