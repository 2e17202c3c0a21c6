import type { SimulatedCluster } from '../cluster/simulated-cluster.js';

export interface FaultSource {
  /** There is no fault. */
  readonly isRehearsal?: boolean;
  /** `gap`: the average milliseconds between two failures of nodes that suit the workload. Returns what ends the faults. */
  begin(cluster: SimulatedCluster, gap: number): () => void;
}
