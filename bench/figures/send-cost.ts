// The cost of a send, against the last release. Only one service runs at a time. The others are suspended, because even
// idle nodes would take CPU time from it.
import type { Program } from '../../harness/program.js';
import type { Figure, FigureOptions } from '../figure.js';
import { untilIndexed } from '../load/indexed.js';
import { Pairs, pairCount, steadyRate } from '../load/pairs.js';
import { cpuPer, startCpuMeter, type CpuSpent } from '../load/usage.js';
import { Row, limits, type Aim } from '../report/row.js';
import { quantile } from '../report/statistics.js';
import { number } from '../report/text.js';
import { root } from '../root.js';
import { progress } from '../sizing/measure-sizing.js';
import { MeasuredCluster } from '../testbed/cluster.js';
import type { Ports } from '../testbed/connection.js';
import { releaseWithoutChecksums, releasedProgram } from '../testbed/release.js';
import { measured, startServer } from '../testbed/server.js';
import { inOrder } from '../testbed/turn.js';

/** Seconds. `full` covers a round of indexing. `leadIn`: of unmeasured load after a service is resumed. `index`: the longest wait for indexing. */
const plans = {
  full: { warmUp: 25, index: 45, leadIn: 5, steady: 20, full: 20 },
  medium: { warmUp: 10, index: 45, leadIn: 5, steady: 10, full: 5 },
  small: { warmUp: 1, index: 2, leadIn: 1, steady: 2, full: 1 },
};
type Plan = (typeof plans)['full'];

type Running = {
  readonly ports: readonly Ports[];
  readonly programs: readonly Program[];
  close(): Promise<void>;
};

const { version } = releaseWithoutChecksums;
/** A lead-in is repeated if a send took more milliseconds than this. */
const calmSend = 1_000;
const maxLeadIns = 3;

export const sendCost: Figure = {
  id: 'send-cost',
  title: `The cost of a send against ${version}`,
  about: `CPU per message at ${steadyRate} a second on five nodes, and full load from ${pairCount} pairs of people`,
  onlyWhenNamed: true,

  async measure(_, options) {
    const released = releasedProgram(root, releaseWithoutChecksums);
    const plan = plans[options.size];
    const services: Service[] = [];
    const start = async (name: string, running: Running, warmUp: number) => {
      const service = new Service(name, running, plan);
      services.push(service);
      await service.warmUp(warmUp);
      return service;
    };
    try {
      const oldNodes = await start(`five nodes of ${version}`, await fiveNodes(released), plan.warmUp);
      const nodes = await start('five nodes', await fiveNodes(measured.program), plan.warmUp);
      await compareCpu(nodes, oldNodes, options);
      await oldNodes.close();
      // One process gets all the load, so it warms up sooner.
      const oldSingle = await start(
        `a single server of ${version}`,
        await singleServer(released),
        plan.warmUp / 3,
      );
      const single = await start('a single server', await singleServer(measured.program), plan.warmUp / 3);
      await compareRates(single, oldSingle, nodes, options);
      return [];
    } finally {
      for (const service of services) await service.close();
    }
  },
};

async function compareCpu(
  current: Service,
  released: Service,
  { rounds, report }: FigureOptions,
): Promise<void> {
  const row = (name: string, aims: readonly Aim[] = []) =>
    new Row({ name: `CPU per message on five nodes, ${name}`, unit: 'ms', floor: version, aims });
  const [all, holdfast, etcd] = [row('all processes', limits('atMost', 1.03)), row('Holdfast'), row('etcd')];
  for (let round = 0; round < rounds; round += 1) {
    const [own, old] = await inOrder(round, [current, released], (service) => service.cpuPerMessage());
    all.add(own.holdfast + own.etcd, old.holdfast + old.etcd);
    holdfast.add(own.holdfast, old.holdfast);
    etcd.add(own.etcd, old.etcd);
  }
  for (const one of [all, holdfast, etcd]) report(one);
}

async function compareRates(single: Service, released: Service, nodes: Service, options: FigureOptions) {
  const unit = 'messages a second';
  const alone = new Row({
    name: 'a single server at full load',
    unit,
    floor: version,
    aims: limits('atLeast', 0.97),
  });
  const five = new Row({
    name: 'five nodes at full load',
    unit,
    floor: 'a single server',
    aims: limits('atLeast', 0.6),
  });
  for (let round = 0; round < options.rounds; round += 1) {
    const [own, old] = await inOrder(round, [single, released], (service) => service.rate());
    alone.add(own, old);
    five.add(await nodes.rate(), own);
  }
  for (const one of [alone, five]) options.report(one);
}

async function fiveNodes(program: string): Promise<Running> {
  const cluster = await MeasuredCluster.startAsInstalled(undefined, program);
  return { ports: cluster.nodes, programs: cluster.nodes, close: () => cluster.close() };
}

async function singleServer(program: string): Promise<Running> {
  const server = await startServer({ program });
  return { ports: [server], programs: [server.program], close: server.stop };
}

class Service {
  private pairs: Pairs | undefined;

  constructor(
    private readonly name: string,
    private readonly running: Running,
    private readonly plan: Plan,
  ) {}

  async warmUp(seconds: number): Promise<void> {
    progress(`${this.name}: warming up`);
    await this.takeTurn(async (pairs) => {
      await pairs.sendFor(seconds);
      await untilIndexed(this.pids, this.plan.index);
    });
  }

  async cpuPerMessage(): Promise<CpuSpent> {
    return this.takeTurn(async (pairs) => {
      // Nodes that are resumed may first elect a leader.
      for (let i = 0; i < maxLeadIns; i += 1)
        if (quantile(await pairs.sendSteadily(this.plan.leadIn), 1) < calmSend) break;
      const meter = startCpuMeter(this.pids);
      const times = await pairs.sendSteadily(this.plan.steady);
      const cost = cpuPer(meter(), times.length);
      this.print(`p99 ${number(quantile(times, 0.99))} ms at ${steadyRate} a second`, cost);
      return cost;
    });
  }

  async rate(): Promise<number> {
    return this.takeTurn(async (pairs) => {
      await pairs.sendFor(this.plan.leadIn);
      const [meter, before] = [startCpuMeter(this.pids), pairs.acknowledged];
      const rate = await pairs.sendFor(this.plan.full);
      this.print(`${number(rate)} messages a second`, cpuPer(meter(), pairs.acknowledged - before));
      return rate;
    });
  }

  /** Idempotent. */
  async close(): Promise<void> {
    // A suspended server would not react to a request to stop.
    await Promise.all(this.running.programs.map((program) => program.end()));
    await this.running.close();
  }

  private get pids(): number[] {
    return this.running.programs.map(({ pid }) => pid);
  }

  private async takeTurn<T>(measure: (pairs: Pairs) => Promise<T>): Promise<T> {
    const { programs, ports } = this.running;
    for (const program of programs) program.resume();
    const pairs = (this.pairs ??= await Pairs.register(ports));
    try {
      await pairs.connect();
      const result = await measure(pairs);
      const incomplete = pairs.undelivered + pairs.unacknowledged;
      if (incomplete > 0)
        throw new Error(`${this.name}: ${incomplete} sends failed (${pairs.describeErrors()})`);
      return result;
    } finally {
      pairs.disconnect();
      for (const program of programs) program.pause();
    }
  }

  private print(result: string, { holdfast, index, etcd }: CpuSpent): void {
    const cost = `Holdfast ${number(holdfast)} (index ${number(index)}), etcd ${number(etcd)}`;
    progress(
      `${this.name}: ${result}; ms of CPU per message: ${cost}; errors: ${this.pairs?.describeErrors()}`,
    );
  }
}
