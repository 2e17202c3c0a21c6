import { Random } from '../robustness/random.js';
// The product loads these on demand, which would take real time.
import '../src/client/lookup/find-group.js';
import '../src/features/identity/scim/protocol.js';
import { loadEmojiNames, loadNameOfEmoji } from '../src/model/slack/emoji-names.js';
import { disableScopes } from '../src/storage/kv/read-barrier.js';
import { Environment } from './cluster/environment.js';
import { SimulatedCluster } from './cluster/simulated-cluster.js';
import type { FaultSource } from './faults/fault-source.js';
import { audit } from './stage/audit.js';
import { Stage, type Scenario } from './stage/stage.js';
import type { Trace } from './world/trace.js';
import { world } from './world/world.js';

/** `size`: the number of nodes. `entry`: see `Stage`. */
export type Setup = {
  readonly seed: number;
  readonly size: number;
  readonly entry: number;
  readonly faults: FaultSource;
};

await Promise.all([loadEmojiNames(), loadNameOfEmoji()]);

/** Plays a scenario once. The same arguments give the same run, whatever ran before. */
export async function run(
  scenario: Scenario,
  { seed, size, entry, faults }: Setup,
  trace?: Trace,
): Promise<Environment> {
  // With separate streams, a run without one of its faults stays similar.
  const random = new Random(seed);
  const environment = new Environment(random.fork('network'), trace);
  const stage = new Stage(new SimulatedCluster(environment, size), random.fork('scenario'), faults, entry);
  const onCrash = (error: unknown): void => environment.report(`uncaught ${String(error)}`, error);
  process.on('uncaughtException', onCrash);
  disableScopes();
  try {
    await world.run(random.fork('product'), async () => {
      await scenario.play(stage);
      if (environment.findings.size === 0) await stage.settle(async () => audit(environment.data));
    });
  } catch (error) {
    environment.report(`the scenario fails with ${String(error)}`, error);
  }
  process.off('uncaughtException', onCrash);
  return environment;
}
