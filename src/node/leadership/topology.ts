import type { RoundTrip } from '../peers/peer-monitor.js';

export type Topology = {
  /** Number of voters, including those that are down. */
  readonly voters: number;
  /** The healthy voters by node id, each with the times that it has measured. */
  readonly healthy: ReadonlyMap<string, readonly RoundTrip[]>;
};

/**
 * Milliseconds that a commit needs on the network if this node leads. Infinity if too few voters are healthy, or if a
 * link to one of them is not measured yet.
 */
export function quorumTime({ voters, healthy }: Topology, nodeId: string): number {
  const measured = (from: string, to: string): number =>
    healthy.get(from)?.find((trip) => trip.nodeId === to)?.milliseconds ?? Infinity;
  const times = [...healthy.keys()]
    // Both ends measure the same link, and load only adds to a measurement.
    .map((other) => (other === nodeId ? 0 : Math.min(measured(nodeId, other), measured(other, nodeId))))
    .sort((a, b) => a - b);
  if (!healthy.has(nodeId) || times.includes(Infinity)) return Infinity;
  return times[Math.floor(voters / 2)] ?? Infinity;
}

/** Milliseconds to the most distant node. */
export function longestRoundTrip(trips: readonly { readonly milliseconds?: number }[]): number {
  return Math.max(0, ...trips.map(({ milliseconds = 0 }) => milliseconds));
}

/** The healthy voters, those nearest to a majority first. */
export function byQuorumTime(topology: Topology): string[] {
  return [...topology.healthy.keys()].sort((a, b) => quorumTime(topology, a) - quorumTime(topology, b) || 0);
}

export function without({ voters, healthy }: Topology, nodeId: string): Topology {
  return { voters, healthy: new Map([...healthy].filter(([id]) => id !== nodeId)) };
}
