// What a single server and a cluster's node use when they are idle, and in the busy hour of three sizes of workspace.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Figure, FigureOptions } from '../figure.js';
import { untilIndexed } from '../load/indexed.js';
import { describeMemory, residentMemory, startCpuMeter, usageOf } from '../load/usage.js';
import { Row } from '../report/row.js';
import { describeTally, progress, type Service } from '../sizing/measure-sizing.js';
import { OpenLoad } from '../sizing/open-load.js';
import type { Member } from '../sizing/organisation.js';
import { withCluster, withSingleServer } from '../sizing/services.js';
import { Tally } from '../sizing/tally.js';
import { MeasuredCluster } from '../testbed/cluster.js';

/** The last size is too much for five nodes that share a machine. The other values are seconds. */
const plans = {
  full: { people: [50, 500, 5_000], rest: 60, leadIn: 8, seconds: 20 },
  medium: { people: [50, 500, 5_000], rest: 45, leadIn: 5, seconds: 10 },
  small: { people: [50, 100, 200], rest: 2, leadIn: 1, seconds: 3 },
} as const;

/** Of the server that uses most. `cpu`: percent of a core. `memory`: MiB. */
type Need = { readonly cpu: number; readonly memory: number };

export const machineSizes: Figure = {
  id: 'machine-sizes',
  title: 'CPU and memory for 50, 500 and 5,000 people',
  about: 'of a single server and of each of five nodes, with all their processes',
  onlyWhenNamed: true,

  async measure(_, options) {
    const [few, some, many] = plans[options.size].people;
    const single = await withSingleServer(many, (members, service) =>
      measureSizes('single server', [few, some, many], members, service, options),
    );
    const node = await withCluster(await MeasuredCluster.startAsInstalled(), some, (members, service) =>
      measureSizes('cluster node', [few, some], members, service, options),
    );
    const perPerson = Math.max(0, node(some).cpu - node(few).cpu) / (some - few);
    const growth = Math.max(0, single(many).memory - single(some).memory);
    const need = { cpu: node(some).cpu + perPerson * (many - some), memory: node(some).memory + growth };
    reportNeed(`cluster node, ${many} people, extrapolated`, need, options, {
      cpu: `the line through ${few} and ${some} people`,
      memory: `a node with ${some} people, plus the single server's growth from there`,
    });
    return [];
  },
};

/** Returns a function that looks up the result for a number of people. */
async function measureSizes(
  kind: string,
  sizes: readonly number[],
  members: readonly Member[],
  { webAddresses, pids }: Service,
  options: FigureOptions,
): Promise<(people: number) => Need> {
  const { rest, leadIn, seconds } = plans[options.size];
  const load = new OpenLoad(members, webAddresses);
  const needs = new Map<number, Need>();
  const run = async (people: number, time: number) =>
    people === 0 ? sleep(1_000 * time, []) : load.run(time);
  try {
    await untilIndexed(pids, rest);
    for (const people of [0, ...sizes]) {
      const name = `${kind}, ${people === 0 ? 'idle' : `${people} people`}`;
      progress(`${name} …`);
      await load.resize(people);
      await run(people, leadIn);
      const [meter, begin] = [startCpuMeter(pids), performance.now()];
      let peak = usageOf(0);
      const timer = setInterval(() => {
        for (const usage of pids.map(usageOf)) if (residentMemory(usage) > residentMemory(peak)) peak = usage;
      }, 500);
      const tallies = await run(people, seconds).finally(() => clearInterval(timer));
      const cpu = meter().map(
        ({ holdfast, etcd }) => (100 * (holdfast + etcd)) / (performance.now() - begin),
      );
      const lost = await load.settle();
      if (lost > 0) throw new Error(`${name}: ${lost} acknowledged messages were not delivered`);
      const need = { cpu: Math.max(...cpu), memory: residentMemory(peak) };
      needs.set(people, need);
      reportNeed(name, need, options, {
        cpu: people === 0 ? 'nobody connected' : describeTally(Tally.sum(tallies), seconds),
        memory: `${describeMemory(peak)}, ${Math.round(peak.anonymous)} without mapped files`,
      });
    }
  } finally {
    await load.resize(0);
  }
  return (people) => needs.get(people) ?? { cpu: NaN, memory: NaN };
}

function reportNeed(
  name: string,
  need: Need,
  { report }: FigureOptions,
  notes: Record<keyof Need, string>,
): void {
  for (const [part, label, unit] of [
    ['cpu', 'CPU', '% of a core'],
    ['memory', 'memory', 'MiB'],
  ] as const) {
    const row = new Row({ name: `${name}: ${label}`, unit, aims: [] });
    row.add(need[part]);
    row.note('from', notes[part]);
    report(row);
  }
}
