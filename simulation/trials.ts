import { Random } from '../robustness/random.js';
import { compareKeys, isWithin } from '../src/storage/kv/key-codec.js';
import type { ReadRequest } from '../src/storage/kv/store.js';
import type { Environment } from './cluster/environment.js';
import { describeCall } from './cluster/node-link.js';
import { RandomFaults } from './faults/random-faults.js';
import { SingleFault, faultsPerCall } from './faults/single-fault.js';
import { run } from './run.js';
import { stories, workloads } from './scenarios.js';
import type { Scenario } from './stage/stage.js';
import type { StoreCall } from './store/replica.js';
import type { Trace } from './world/trace.js';

/** A run that can be repeated. */
export interface Trial {
  readonly scenario: Scenario;
  /** The arguments that replay it. */
  readonly flags: string;
  run(trace?: Trace): Promise<Environment>;
  /** The same with one kind of fault less. */
  simpler(): readonly Trial[];
}

/** The share of seeds that play a story. A workload takes several times as long. */
const storyShare = 0.8;
/** Clients begin at the leader, or at the follower. */
const entries = 2;

/** `point`: see `storyTrial`. `interleaving`: names the fault, the call and its rivals by their tables, in any story. */
type Point = { readonly point: number; readonly call: StoreCall; readonly interleaving: string };

const points = new Map<Scenario, Record<'read' | 'commit', Point[]>>();

/** `point`: chooses the entry, the store call and its fault. Undefined: there is no fault. */
export function storyTrial(scenario: Scenario, point?: number): Trial {
  return {
    scenario,
    flags: `--only ${scenario.name} ${point === undefined ? '--rehearse' : `--point ${point}`}`,
    simpler: () => [],
    async run(trace) {
      const faults = new SingleFault(point === undefined ? undefined : Math.floor(point / entries));
      const environment = await run(
        scenario,
        { seed: 0, size: 2, entry: (point ?? 0) % entries, faults },
        trace,
      );
      for (const job of point === undefined ? (scenario.jobs ?? []) : [])
        if (!environment.writingJobs.has(job)) environment.report(`the job ${job} commits nothing`);
      return environment;
    },
  };
}

function workloadTrial(scenario: Scenario, seed: number, without: readonly string[]): Trial {
  const size = new Random(seed).fork('size').pick([1, 2, 2, 3, 3, 5]);
  const faults = (): RandomFaults => new RandomFaults(new Random(seed).fork('faults'), size, without);
  return {
    scenario,
    flags: `--only ${scenario.name} --seed ${seed}${without.length > 0 ? ` --without ${without.join()}` : ''}`,
    simpler: () => faults().names.map((name) => workloadTrial(scenario, seed, [...without, name])),
    run: async (trace) => run(scenario, { seed, size, entry: seed, faults: faults() }, trace),
  };
}

/** All points of a story, by the kind of their store call. */
export async function pointsOf(story: Scenario): Promise<Record<'read' | 'commit', Point[]>> {
  const known = points.get(story);
  if (known) return known;
  const found = { read: new Array<Point>(), commit: new Array<Point>() };
  for (let entry = 0; entry < entries; entry += 1) {
    const faults = new SingleFault(undefined);
    await run(story, { seed: 0, size: 2, entry, faults });
    for (const [at, call] of faults.calls.entries()) {
      const race = `the ${describeCall(call)}, against [${rivalsOf(call, faults.calls.slice(at + 1)).join('; ')}]`;
      for (const [i, { kind, when }] of faultsPerCall.entries()) {
        const point = (at * faultsPerCall.length + i) * entries + entry;
        found[call.kind].push({ point, call, interleaving: `${kind} ${when} ${race}` });
      }
    }
  }
  points.set(story, found);
  return found;
}

/** The kinds of commits among `later` that write a row which the call checks. */
function rivalsOf({ checks = [] }: StoreCall, later: readonly StoreCall[]): string[] {
  const isChecked = (row: ReadRequest): boolean =>
    checks.some(({ key }) => ('key' in row ? compareKeys(key, row.key) === 0 : isWithin(key, row)));
  const rivals = later.filter(({ kind, rows }) => kind === 'commit' && rows.some(isChecked));
  return [...new Set(rivals.map(describeCall))].sort();
}

export function pausesBefore({ point }: Point): boolean {
  const fault = faultsPerCall[Math.floor(point / entries) % faultsPerCall.length];
  return fault?.kind === 'pause' && fault.when === 'before';
}

/** `seen`: counts the runs of each interleaving. With it, a seed picks among the story's rarest. */
export async function trialOf(
  seed: number,
  chosen: readonly Scenario[],
  without: readonly string[],
  seen = new Map<string, number>(),
): Promise<Trial> {
  const random = new Random(seed).fork('scenario');
  const kind = random.chance(storyShare) ? stories : workloads;
  const preferred = chosen.filter((one) => kind.includes(one));
  const scenario = random.pick(
    (preferred.length > 0 ? preferred : chosen).flatMap((one) => Array<Scenario>(one.weight ?? 1).fill(one)),
  );
  if (workloads.includes(scenario)) return workloadTrial(scenario, seed, without);
  const { read, commit } = await pointsOf(scenario);
  // Most faults at a read have the same effect as one at the next commit.
  const ofKind = random.chance(0.8) ? commit : read;
  if (ofKind.length === 0) return storyTrial(scenario);
  // Most races need a node that acts on what it has read long ago. The earlier it pauses, the more steps it misses.
  const [pool, draws] = random.chance(0.5) ? [ofKind, 1] : [ofKind.filter(pausesBefore), 3];
  const runsOf = ({ interleaving }: Point): number => seen.get(interleaving) ?? 0;
  const fewest = Math.min(...pool.map(runsOf));
  const rarest = pool.filter((one) => runsOf(one) === fewest);
  const { point, interleaving } = Array.from({ length: draws }, () => random.pick(rarest)).reduce((a, b) =>
    b.point < a.point ? b : a,
  );
  seen.set(interleaving, fewest + 1);
  return storyTrial(scenario, point);
}
