import type { ClusterStatus } from '../types.js';

/** A sentence that says how many more nodes may fail, or that too many have. */
export function faultTolerance(status: ClusterStatus): string {
  const { nodes, faultsToleratedNow: now, faultsToleratedMax: max } = status;
  if (nodes.length === 1) return 'This is a single server, so it has no fault tolerance.';
  // A node is healthy only as part of a majority.
  if (!nodes.some(({ health }) => health === 'healthy'))
    return "This node can't reach a majority of the cluster, so it can't handle reads or writes.";
  if (now === 0) return 'No fault tolerance: the next node failure stops the cluster.';
  const failures = now === 1 ? 'node failure' : 'node failures';
  if (now === max) return `The cluster can survive ${now} ${failures}.`;
  return `The cluster can survive ${now} more ${failures} (${max} when all nodes are up).`;
}
