import type { Random } from '../../robustness/random.js';
import { calm } from '../cluster/environment.js';
import type { SimulatedCluster } from '../cluster/simulated-cluster.js';
import { world } from '../world/world.js';
import type { FaultSource } from './fault-source.js';

const levels: Record<keyof typeof calm, readonly number[]> = {
  slow: [0.01, 0.05],
  lag: [20, 500],
  unavailable: [0.002, 0.02],
  unknown: [0.01, 0.08],
  late: [0.5],
  compacted: [0.005],
  providers: [0.1, 0.5],
};
const nodeFaults = ['crash', 'pause', 'cut', 'election'] as const;
/** A single server has its store in its own process. */
const ofSingleServer = ['slow', 'providers', 'crash'];

export const faultNames: readonly string[] = [...Object.keys(levels), ...nodeFaults];

/** Each run has about half of the faults, so that none hides another. */
export class RandomFaults implements FaultSource {
  readonly names: readonly string[];

  constructor(
    private readonly random: Random,
    size: number,
    without: readonly string[],
  ) {
    this.names = faultNames.filter(
      (name) => random.chance(0.5) && (size > 1 || ofSingleServer.includes(name)) && !without.includes(name),
    );
  }

  begin(cluster: SimulatedCluster, gap: number): () => void {
    const { environment } = cluster;
    const { random, names } = this;
    const rates = Object.entries(levels).map(([name, values]) => [name, random.pick(values)] as const);
    environment.rates = { ...calm, ...Object.fromEntries(rates.filter(([name]) => names.includes(name))) };
    const stop = new AbortController();
    void this.failNodes(cluster, gap, stop.signal);
    return () => {
      stop.abort();
      environment.rates = calm;
    };
  }

  private async failNodes(cluster: SimulatedCluster, gap: number, signal: AbortSignal): Promise<void> {
    const { random } = this;
    for (;;) {
      await world.sleep(gap * random.next());
      // An idle node has nothing to lose.
      if (random.chance(0.5))
        await new Promise<void>((resolve) => cluster.environment.data.waiting.push(resolve));
      await world.sleep(30 * random.next(), world.outside);
      if (signal.aborted) return;
      const kind = random.pick(nodeFaults);
      const node = random.chance(0.5) ? cluster.node(cluster.leader) : random.pick(cluster.nodes);
      const duration = 200 + 8_000 * random.next() * random.next();
      if (!this.names.includes(kind)) continue;
      if (kind === 'election') cluster.elect();
      else cluster.fail(node, kind, duration);
      // Otherwise short gaps would keep all nodes down.
      await world.sleep(duration / cluster.size);
    }
  }
}
