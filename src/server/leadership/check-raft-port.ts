import type { PortState } from './raft-port-guard.js';

/** Another voter. */
export interface Witness {
  /** Whether this node promptly reaches the witness's Raft port. */
  isReachable(): Promise<boolean>;
  /** What the witness finds at this node's Raft port, in twice the time. */
  probe(): Promise<PortState>;
}

/**
 * Finds out whether the inbound direction alone keeps this node from a majority. Overload, slow links and partitions also
 * fail the faster probes of the other direction or of the own port, and give `unknown`.
 */
export async function checkRaftPort(
  witnesses: readonly Witness[],
  respondsLocally: () => Promise<boolean>,
): Promise<PortState> {
  const reports = witnesses.map(async (witness): Promise<PortState> => {
    const report = witness.probe();
    return (await witness.isReachable()) ? report : 'unknown';
  });
  const [isUp, states] = await Promise.all([respondsLocally(), Promise.all(reports)]);
  const completesMajority = (state: PortState): boolean =>
    states.filter((one) => one === state).length >= witnesses.length / 2;
  if (completesMajority('open')) return 'open';
  return isUp && completesMajority('blocked') ? 'blocked' : 'unknown';
}
