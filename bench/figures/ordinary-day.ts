// The CPU time of the busy hour, against the last release. Only one service runs at a time, and the other is suspended.
import { signalTree } from '../../harness/process-tree.js';
import { chooseCases, type Figure, type FigureOptions } from '../figure.js';
import { untilIndexed } from '../load/indexed.js';
import {
  cpuPer,
  describeMemory,
  residentMemory,
  startCpuMeter,
  usageOf,
  type CpuSpent,
} from '../load/usage.js';
import { Row, limits } from '../report/row.js';
import { number } from '../report/text.js';
import { root } from '../root.js';
import { startTrafficMeter, type Traffic } from '../sizing/cluster-traffic.js';
import { describeTally, progress, type Service } from '../sizing/measure-sizing.js';
import { hourly, type Action } from '../sizing/mix.js';
import { OpenLoad } from '../sizing/open-load.js';
import type { Member } from '../sizing/organisation.js';
import { withCluster, withSingleServer, type Version } from '../sizing/services.js';
import { Tally } from '../sizing/tally.js';
import { MeasuredCluster } from '../testbed/cluster.js';
import { previousRelease, releasedProgram } from '../testbed/release.js';
import { inOrder } from '../testbed/turn.js';

/** `cluster` and `single`: people. The other values are seconds. */
const plans = {
  full: { cluster: 500, single: 5_000, index: 60, leadIn: 8, warmUp: 90, seconds: 20 },
  medium: { cluster: 500, single: 5_000, index: 45, leadIn: 6, warmUp: 45, seconds: 15 },
  small: { cluster: 100, single: 200, index: 2, leadIn: 1, warmUp: 1, seconds: 3 },
};
type Plan = (typeof plans)['full'];

const { version } = previousRelease;
/** The warm-up has this many times the usual rate, because V8 optimizes a function by how often it has run. */
const warmUpFactor = { cluster: 2, single: 1 };

export const ordinaryDay: Figure = {
  id: 'ordinary-day',
  title: `An ordinary day against ${version}`,
  about: 'CPU of five nodes with 500 people and of a single server with 5,000, and what each action costs',
  onlyWhenNamed: true,

  async measure(_, options) {
    const plan = plans[options.size];
    const released = { program: releasedProgram(root, previousRelease), schema: 8 };
    const cases = [
      {
        name: 'cluster',
        run: async () => compare('cluster', limits('atMost', 1), released, options),
      },
      { name: 'single', run: async () => compare('single', limits('atMost', 1), released, options) },
      {
        name: 'actions',
        run: async () => withDay('cluster', plan, undefined, (day) => day.countActions(options)),
      },
    ];
    for (const { run } of chooseCases(cases, options.cases)) await run();
    return [];
  },
};

type Kind = 'cluster' | 'single';

async function compare(
  kind: Kind,
  aims: ReturnType<typeof limits>,
  released: Version,
  options: FigureOptions,
): Promise<void> {
  const plan = plans[options.size];
  const name = `${kind === 'cluster' ? 'five nodes' : 'a single server'}, ${plan[kind]} people`;
  const about = { unit: '% of a core', floor: version };
  const cold = new Row({ ...about, name: `${name}, cold`, aims: [] });
  const warm = new Row({ ...about, name: `${name}, warm`, aims });
  await withDay(kind, plan, released, async (old) => {
    const oldCold = await old.warmUp();
    await withDay(kind, plan, undefined, async (current) => {
      cold.add(await current.warmUp(), oldCold);
      for (let round = 0; round < options.rounds; round += 1) {
        const [floor, own] = await inOrder(round, [old, current], (day) => day.round());
        warm.add(own, floor);
      }
      for (const day of [current, old]) warm.note(`${day.name}, last round`, day.last);
    });
  });
  for (const row of [cold, warm]) options.report(row);
}

async function withDay(
  kind: Kind,
  plan: Plan,
  released: Version | undefined,
  use: (day: Day) => Promise<void>,
): Promise<void> {
  const run = async (members: readonly Member[], service: Service): Promise<void> => {
    const day = new Day(released ? version : 'this version', kind, members, service, plan);
    try {
      await untilIndexed(service.pids, plan.index);
      await use(day);
    } finally {
      day.signal('SIGCONT');
    }
  };
  if (kind === 'single') return withSingleServer(plan.single, run, released);
  const cluster = await MeasuredCluster.startAsInstalled(undefined, released?.program);
  return withCluster(cluster, plan.cluster, run, released);
}

type Period = { readonly cpu: CpuSpent; readonly traffic: Traffic; readonly tally: Tally };

class Day {
  /** Describes the last round. */
  last = '';
  private readonly load: OpenLoad;

  constructor(
    readonly name: string,
    private readonly kind: Kind,
    members: readonly Member[],
    private readonly service: Service,
    private readonly plan: Plan,
  ) {
    this.load = new OpenLoad(members, service.webAddresses);
  }

  /** Returns the percent of a core before the warm-up. */
  async warmUp(): Promise<number> {
    return this.takeTurn(async () => {
      const cold = await this.measureCpu();
      await this.load.run(this.plan.warmUp, warmUpFactor[this.kind]);
      return cold;
    });
  }

  /** Returns the percent of a core. */
  async round(): Promise<number> {
    return this.takeTurn(async () => this.measureCpu());
  }

  /** Runs each action alone, at its usual rate, and takes off what the nodes do without any. */
  async countActions({ report }: FigureOptions): Promise<void> {
    const { seconds } = this.plan;
    await this.takeTurn(async () => {
      await this.load.run(this.plan.warmUp, warmUpFactor[this.kind]);
      const quiet = await this.period(() => this.load.run(seconds, 0));
      const reportEach = (name: string, { traffic }: Period, count: number, less?: Traffic): void => {
        const each = (of: string): number => ((traffic.get(of) ?? 0) - (less?.get(of) ?? 0)) / count;
        const row = new Row({ name, unit: 'Txn and Range', aims: [] });
        row.add(each('Txn') + each('Range'));
        for (const of of traffic.keys()) row.note(of, each(of));
        report(row);
      };
      reportEach('a second without actions', quiet, seconds);
      for (const action of Object.keys(hourly) as Action[]) {
        const period = await this.period(() => this.load.run(seconds, 1, action));
        reportEach(`each ${action}`, period, Math.max(1, period.tally.calls), quiet.traffic);
      }
    });
  }

  signal(name: NodeJS.Signals): void {
    for (const pid of this.service.pids) signalTree(pid, name);
  }

  private async takeTurn<T>(measure: () => Promise<T>): Promise<T> {
    this.signal('SIGCONT');
    try {
      await this.load.resize(this.plan[this.kind]);
      // Nodes that are resumed first elect a leader.
      await this.load.run(this.plan.leadIn);
      return await measure();
    } finally {
      await this.load.settle();
      await this.load.resize(0);
      this.signal('SIGSTOP');
    }
  }

  private async measureCpu(): Promise<number> {
    const { seconds } = this.plan;
    const { cpu, traffic, tally } = await this.period(() => this.load.run(seconds));
    const [largest] = this.service.pids.map(usageOf).sort((a, b) => residentMemory(b) - residentMemory(a));
    const counts = [...traffic].flatMap(([of, count]) =>
      count > 0 ? `${number(count / seconds)} ${of}` : [],
    );
    this.last = [
      `Holdfast ${number(cpu.holdfast)} % (index ${number(cpu.index)} %), etcd ${number(cpu.etcd)} %`,
      ...(counts.length > 0 ? [`each second ${counts.join(', ')}`] : []),
      describeTally(tally, seconds),
      describeMemory(largest ?? usageOf(0)),
    ].join('; ');
    progress(`${this.name}: ${this.last}`);
    return cpu.holdfast + cpu.etcd;
  }

  private async period(run: () => Promise<Tally[]>): Promise<Period> {
    const trafficMeter = await startTrafficMeter(this.service);
    const [meter, begin] = [startCpuMeter(this.service.pids), performance.now()];
    const tallies = await run();
    const cpu = cpuPer(meter(), (performance.now() - begin) / 100);
    const traffic = await trafficMeter();
    const lost = await this.load.settle();
    if (lost > 0) throw new Error(`${this.name}: ${lost} acknowledged messages were not delivered`);
    return { cpu, traffic, tally: Tally.sum(tallies) };
  }
}
