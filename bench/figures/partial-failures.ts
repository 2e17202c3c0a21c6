// How long a half-broken node harms the others, and when the owner hears of it (bench/README.md#partial-failures).
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../harness/deadline.js';
import {
  partialFaultNames,
  partialFaults,
  slowDiskFaults,
  type Heal,
  type PartialFaultName,
} from '../../harness/partial-faults.js';
import type { Pushed } from '../../harness/push-service.js';
import { chooseCases, type Figure } from '../figure.js';
import { usageOf } from '../load/usage.js';
import { durations, firstRecovered, type Probe } from '../report/recovery.js';
import { Row, limits } from '../report/row.js';
import { median } from '../report/statistics.js';
import { number } from '../report/text.js';
import type { MeasuredCluster } from '../testbed/cluster.js';
import { leaderOf, unfitNodes, withFaultyCluster } from '../testbed/faulty-cluster.js';
import { PagingTeam } from '../testbed/paging-team.js';
import { turn } from '../testbed/turn.js';

/** Each fault hits another node. `onLeader`: the first fault hits the leader. */
type Case = {
  readonly name: string;
  readonly faults: readonly PartialFaultName[];
  readonly onLeader: boolean;
};

const pairs = [
  ['hung-database', 'mtu-hole'],
  ['slow-syncs', 'slow-syncs'],
  ['no-descriptors', 'starved-cpu'],
] as const;
const allCases: readonly Case[] = [
  ...partialFaultNames.map((fault) => ({ name: `leader/${fault}`, faults: [fault], onLeader: true })),
  ...partialFaultNames.map((fault) => ({ name: `follower/${fault}`, faults: [fault], onLeader: false })),
  ...pairs.map((faults) => ({ name: `pair/${faults.join('+')}`, faults, onLeader: true })),
];

/** Milliseconds. A fault lasts at least `shortest`, because its harm may begin late. */
const times = { warmUp: 6_000, control: 5_000, shortest: 15_000, longest: 105_000 };

export const partialFailures: Figure = {
  id: 'partial-failures',
  title: 'Partial failures',
  about:
    'five hosts, one or two half broken: time until sends and pages work again, and until the owner knows',
  onlyWhenNamed: true,

  async measure({ hosts = { delay: 0 } }, { cases, logs, report }) {
    const failures: string[] = [];
    for (const one of chooseCases(allCases, cases)) {
      try {
        const rows = await withFaultyCluster(
          { ...hosts, faultyDisks: true },
          logs && join(logs, one.name),
          async (cluster) => measureCase(cluster, one),
        );
        for (const row of rows) report(row);
      } catch (error) {
        const failure = `${one.name}: ${String(error)}`;
        process.stderr.write(`${failure}\n`);
        failures.push(failure);
      }
    }
    if (failures.length > 0) throw new Error(failures.join('\n'));
    return [];
  },
};

async function measureCase(cluster: MeasuredCluster, { name, faults, onLeader }: Case): Promise<Row[]> {
  const leader = await leaderOf(cluster);
  const victims = [...(onLeader ? [cluster.node(leader)] : []), ...cluster.others(leader)].slice(
    0,
    faults.length,
  );
  const team = new PagingTeam(
    cluster.nodes,
    cluster.nodes.filter((node) => !victims.includes(node)),
  );
  const heals: Heal[] = [];
  try {
    const ownerPhone = await team.start();
    await eventually('a page rings without a fault', () => team.pages.some(({ end }) => end < Infinity));
    // All nodes start their search index at the same moment. On shared cores, that stall would pass for the fault's.
    await eventually(
      'the search indexes run',
      () => cluster.nodes.every(({ pid }) => usageOf(pid).resident.index > 0),
      60_000,
    );
    await sleep(times.warmUp + times.control);
    if ((await leaderOf(cluster)) !== leader) throw new Error('the leader changed before the fault');
    const [begin, date] = [performance.now(), new Date()];
    const series = { sends: new Series(team.sends, begin), pages: new Series(team.pages, begin) };
    for (const [i, fault] of faults.entries())
      heals.push(await partialFaults[fault](cluster, turn(victims, i).number));

    const elapsed = (): number => performance.now() - begin;
    const recovery = (): number => Math.max(series.sends.recovery(), series.pages.recovery());
    const notification = (): Pushed | undefined =>
      ownerPhone.pushed.find(
        ({ time, payload }) => time > begin && victims.some(({ id }) => payload.text?.includes(id)),
      );
    await sleep(times.shortest);
    while (elapsed() < times.longest && !(notification() && recovery() < Infinity)) await sleep(500);

    const row = (what: string, time: number, aims: readonly number[]): Row => {
      const unit = time === Infinity ? 's, and still waiting' : 's';
      const result = new Row({ name: `${name}: ${what}`, unit, aims: limits('atMost', ...aims) });
      result.add(Math.min(time, elapsed()) / 1_000);
      return result;
    };
    const isOnlySlow = faults.some((fault) => slowDiskFaults.includes(fault));
    const recovered = row('sends and pages work', recovery(), isOnlySlow ? [60, 15] : [15, 5]);
    recovered.note('fault', `on ${victims.map(({ id }) => id).join(', ')} at ${date.toISOString()}`);
    for (const [kind, one] of Object.entries(series)) recovered.note(kind, one.describe());
    if (team.lastError) recovered.note('last error', team.lastError);
    for (const { id, pid } of cluster.nodes) if (pid === 0) recovered.note(id, 'has exited');
    const told = row('the owner is notified', (notification()?.time ?? Infinity) - begin, [100, 30]);
    told.note('notifications', [...new Set(ownerPhone.texts)].join(' | ') || 'none');
    told.note('logged as unfit', unfitNodes(cluster).join(', ') || 'none');
    return [recovered, told];
  } finally {
    team.close();
    for (const heal of heals) await heal();
  }
}

/** The growing list of sends or pages around a fault that starts at `begin`. */
class Series {
  private readonly control: number;

  constructor(
    private readonly probes: readonly Probe[],
    private readonly begin: number,
  ) {
    this.control = median(durations(this.since(begin - times.control), begin));
  }

  /** Milliseconds from the fault. 0: no harm. Infinity: no recovery so far. */
  recovery(): number {
    const first = this.first();
    if (!first) return Infinity;
    return first === this.since(this.begin)[0] ? 0 : first.end - this.begin;
  }

  describe(): string {
    const [now, all, first] = [performance.now(), this.since(this.begin), this.first()];
    const later = median(durations(this.since(first?.start ?? now - 2 * times.control), now));
    return [
      first ? `recovered after ${number(this.recovery() / 1_000)} s` : 'not recovered',
      `median ${number(later)} ms`,
      `control ${number(this.control)} ms`,
      `longest ${number(Math.max(...durations(all, now)))} ms`,
    ].join(', ');
  }

  /** A probe that the fault has lost for good rules out a recovery. */
  private first(): Probe | undefined {
    const first = firstRecovered(this.since(this.begin), 2 * this.control, performance.now());
    return first && this.probes.every(({ start, end }) => start > first.start || end < Infinity)
      ? first
      : undefined;
  }

  private since(time: number): Probe[] {
    return this.probes.filter(({ start }) => start >= time);
  }
}
