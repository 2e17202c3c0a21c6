// One cluster through a million messages: whether it is as fast afterwards as it was when new, and what it needs.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import type { ClusterNode } from '../../harness/cluster-node.js';
import { noLimits } from '../../harness/no-limits.js';
import { backUpNow } from '../../src/operations/scheduled-backups/back-up-now.js';
import type { Figure, FigureOptions } from '../figure.js';
import { EtcdMembers } from '../floors/etcd-members.js';
import { measureIdle } from '../load/idle-cost.js';
import { untilIndexed } from '../load/indexed.js';
import { NodeWatch } from '../load/node-watch.js';
import { Pairs, pairCount, steadyRate } from '../load/pairs.js';
import { cpuPer, describeMemory, residentMemory, startCpuMeter } from '../load/usage.js';
import { Row, limits } from '../report/row.js';
import { median, quantile } from '../report/statistics.js';
import { number } from '../report/text.js';
import { MeasuredCluster } from '../testbed/cluster.js';
import { sizes } from '../testbed/testbed.js';

/** Seconds. `index`: the longest wait for the search index. `backup`: the longest wait for its end after the sends. */
const plans = {
  full: { index: 45, idle: 30, warmUp: 20, steady: 60, backup: 180 },
  medium: { index: 45, idle: 15, warmUp: 10, steady: 20, backup: 60 },
  small: { index: 2, idle: 3, warmUp: 2, steady: 5, backup: 20 },
};
const defaultInFlight = 8;

export const longRun: Figure = {
  id: 'long-run',
  title: 'Five nodes through a million messages',
  about: `idle cost, peak memory, and the p99 at ${steadyRate} sends a second before, afterwards and during a backup`,
  onlyWhenNamed: true,

  async measure(_, options) {
    const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'));
    const backup = {
      folder: join(folder, 'backups'),
      recipients: [await identityToRecipient(await generateIdentity())],
      time_utc: new Date(Date.now() + 12 * 3_600_000).toISOString().slice(11, 16),
    };
    let cluster: MeasuredCluster | undefined;
    try {
      cluster = await MeasuredCluster.startAsInstalled({ limits: noLimits, backup });
      await new LongRun(cluster, await Pairs.register(cluster.nodes), backup.folder, options).run();
      return [];
    } finally {
      await cluster?.close();
      rmSync(folder, { recursive: true, force: true });
    }
  },
};

class LongRun {
  private readonly plan: (typeof plans)['full'];
  private readonly watch: NodeWatch;
  private readonly end = new AbortController();
  private backups = Promise.resolve();

  constructor(
    private readonly cluster: MeasuredCluster,
    private readonly pairs: Pairs,
    private readonly backupFolder: string,
    private readonly options: FigureOptions,
  ) {
    this.plan = plans[options.size];
    this.watch = new NodeWatch(cluster.nodes, pairs);
  }

  async run(): Promise<void> {
    const { plan, watch, pairs } = this;
    try {
      watch.begin('starting');
      const follower = await this.findFollower();
      // After this backup of the empty cluster, none is due by itself.
      await this.backUp(follower);
      await untilIndexed(this.cluster.pids, plan.index);
      await this.idle('idle, just started');

      await this.sendInPhases(follower).finally(() => this.reportDeliveries());
      pairs.disconnect();
      watch.begin('waiting for the backup');
      const isLate = await Promise.race([this.backups, sleep(1_000 * plan.backup, true, { ref: false })]);
      await this.idle(isLate ? 'no load, but the backup still runs' : 'no load, afterwards');
    } finally {
      this.end.abort();
      watch.close();
      pairs.disconnect();
    }
  }

  private async sendInPhases(backupNode: ClusterNode): Promise<void> {
    const { plan, watch, pairs } = this;
    watch.begin('warming up');
    await pairs.connect();
    await pairs.sendFor(plan.warmUp);
    await untilIndexed(this.cluster.pids, plan.index);
    await pairs.sendSteadily(plan.steady / 12);
    const baseline = await this.steady(new Row({ name: 'p99, new', unit: 'ms', aims: [] }));
    const floor = 'the new cluster';
    const compared = (name: string, required: number, aim: number) =>
      new Row({ name, unit: 'ms', floor, aims: limits('atMost', required, aim) });

    await this.fill();
    await this.steady(compared('p99, right afterwards', 2, 1.2), baseline);

    const sending = new AbortController();
    this.backups = this.backUpUntil(sending.signal, backupNode);
    const during = this.steady(compared('p99, during a backup', 3, 1.5), baseline, () => watch.backupRuns);
    // The backups end first only if one fails.
    await Promise.race([during, this.backups]).finally(() => sending.abort());

    // Compactions are up to three minutes apart, so the next one begins in this phase.
    await this.steady(new Row({ name: 'p99, the third minute', unit: 'ms', floor, aims: [] }), baseline);
  }

  private async idle(name: string): Promise<void> {
    this.watch.begin(name);
    const row = await measureIdle(name, this.cluster.pids, this.plan.idle);
    row.note('memory of the largest node', describeMemory(this.watch.highestPeak()));
    this.options.report(row);
  }

  /** Returns the p99 of the sends that are due while `counts` is true. */
  private async steady(row: Row, baseline?: number, counts?: () => boolean): Promise<number> {
    this.watch.begin(row.name);
    const meter = startCpuMeter(this.cluster.pids);
    const times = await this.pairs.sendSteadily(this.plan.steady, counts);
    const { holdfast, etcd } = cpuPer(meter(), 10 * this.plan.steady);
    const p99 = quantile(times, 0.99);
    row.add(p99, baseline);
    row.note('sends counted', `${times.length} of ${steadyRate * this.plan.steady}`);
    row.note('median, ms', median(times));
    row.note('slowest, ms', quantile(times, 1));
    row.note('% of a core, all nodes', `Holdfast ${number(holdfast)}, etcd ${number(etcd)}`);
    row.note('memory of the largest node', describeMemory(this.watch.highestPeak()));
    this.options.report(row);
    return p99;
  }

  private async fill(): Promise<void> {
    const { pairs, watch, options } = this;
    const { messages = sizes[options.size].many, inFlight = defaultInFlight, minutes = Infinity } = options;
    watch.begin('full load');
    const [before, begin] = [pairs.acknowledged, performance.now()];
    const rate = await pairs.sendAtFullLoad(
      inFlight,
      () =>
        pairs.acknowledged - before >= messages ||
        performance.now() - begin > 60_000 * minutes ||
        this.cluster.nodes.some(({ pid }) => pid === 0),
    );
    const sent = new Row({ name: 'sent at full load', unit: 'messages', aims: limits('atLeast', messages) });
    sent.add(pairs.acknowledged - before);
    sent.note(`per second, with ${inFlight * pairCount} in flight`, rate);
    sent.note('database file, MiB', watch.databaseMebibytes());
    options.report(sent);
    const name = 'peak memory of a node with its etcd and search index';
    const memory = new Row({ name, unit: 'MiB', aims: limits('atMost', 768, 512) });
    memory.add(residentMemory(watch.highestPeak()));
    for (const [id, peak] of watch.peaks)
      memory.note(id, `${describeMemory(peak)}, ${Math.round(peak.anonymous)} without mapped files`);
    options.report(memory);
  }

  /** Takes one full backup after the other, and completes the last. */
  private async backUpUntil(signal: AbortSignal, node: ClusterNode): Promise<void> {
    const row = new Row({ name: 'a backup', unit: 's', aims: [] });
    while (!signal.aborted) {
      rmSync(this.backupFolder, { recursive: true, force: true });
      const begin = performance.now();
      const { writtenBytes } = await this.backUp(node);
      row.add((performance.now() - begin) / 1_000);
      row.note('MB written', writtenBytes / 1_000_000);
    }
    this.options.report(row);
  }

  /** The same as `holdfast backup --now`, which runs a scheduled backup. */
  private async backUp({ configPath, id }: ClusterNode): ReturnType<typeof backUpNow> {
    return backUpNow({ configPath, nodeId: id, env: {}, signal: this.end.signal });
  }

  /** The schedule also prefers a follower for backups. */
  private async findFollower(): Promise<ClusterNode> {
    const members = await EtcdMembers.open([this.cluster.node(0).dataFolder]);
    try {
      return this.cluster.node((await members.status(0)).leads ? 1 : 0);
    } finally {
      await members.close();
    }
  }

  private reportDeliveries(): void {
    const { pairs } = this;
    const row = new Row({
      name: 'acknowledged and not delivered',
      unit: 'messages',
      aims: limits('atMost', 0),
    });
    row.add(pairs.undelivered);
    row.note('acknowledged', pairs.acknowledged.toLocaleString('en-US'));
    row.note('never acknowledged', pairs.unacknowledged);
    row.note('errors that were retried', pairs.describeErrors());
    this.options.report(row);
  }
}
