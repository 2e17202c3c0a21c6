import { expect, it } from 'vitest';
import type { ClusterStatus } from '../types.js';
import { faultTolerance } from './fault-tolerance.js';

it.each([
  [1, 1, 'This is a single server, so it has no fault tolerance.'],
  [3, 3, 'The cluster can survive 1 node failure.'],
  [5, 5, 'The cluster can survive 2 node failures.'],
  [3, 5, 'No fault tolerance: the next node failure stops the cluster.'],
  [2, 5, "This node can't reach a majority of the cluster, so it can't handle reads or writes."],
])('tells of %i running nodes among %i', (up, all, sentence) => {
  const majority = Math.floor(all / 2) + 1;
  const health = up >= majority ? 'healthy' : 'no-quorum';
  const status = {
    nodes: Array.from({ length: all }, (_, i) => ({ health: i < up ? health : 'unreachable' })),
    faultsToleratedNow: Math.max(0, up - majority),
    faultsToleratedMax: all - majority,
  } as unknown as ClusterStatus;
  expect(faultTolerance(status)).toBe(sentence);
});
