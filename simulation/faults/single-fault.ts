import { describeCall } from '../cluster/node-link.js';
import type { SimulatedCluster } from '../cluster/simulated-cluster.js';
import type { StoreCall } from '../store/replica.js';
import type { FaultSource } from './fault-source.js';

export const faultsPerCall = (['pause', 'crash', 'unknown outcome'] as const).flatMap((kind) =>
  (['before', 'after'] as const).map((when) => ({ kind, when })),
);

/** Milliseconds. A pause outlasts the following steps of a story. */
const durations = { crash: 2_000, pause: 15_000 };

/** One fault at one store call of a story. Up to that call, all runs of the story are the same. */
export class SingleFault implements FaultSource {
  readonly calls: StoreCall[] = [];

  /** `point`: counts through the faults of each call. Undefined: there is no fault. */
  constructor(private readonly point: number | undefined) {}

  get isRehearsal(): boolean {
    return this.point === undefined;
  }

  begin(cluster: SimulatedCluster): () => void {
    const { environment } = cluster;
    environment.onStoreCall = (process, call) => {
      const fault = faultsPerCall[(this.point ?? -1) - (this.calls.push(call) - 1) * faultsPerCall.length];
      const node = fault && cluster.nodes.find((one) => one === process);
      if (!node) return undefined;
      const { kind, when } = fault;
      environment.trace?.add('fault', `FAULT ${kind} ${when} ${node.name}'s ${describeCall(call)}`);
      return {
        when,
        strike: kind === 'unknown outcome' ? undefined : () => cluster.fail(node, kind, durations[kind]),
      };
    };
    return () => (environment.onStoreCall = undefined);
  }
}
