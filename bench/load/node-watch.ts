// Samples the nodes' memory during a long run, and prints the run's progress.
import { statSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterNode } from '../../harness/cluster-node.js';
import { etcdFolder } from '../../src/cluster/etcd-supervisor/member-flags.js';
import { number } from '../report/text.js';
import { progress } from '../sizing/measure-sizing.js';
import type { Pairs } from './pairs.js';
import { watchStallCauses } from './stall-causes.js';
import { cpuPer, describeMemory, residentMemory, startCpuMeter, usageOf, type Usage } from './usage.js';

/** Milliseconds. */
const sampleInterval = 500;
const progressInterval = 10_000;
/** For each node and interval. */
const maxWarnings = 3;

export class NodeWatch {
  /** Whether a backup's process was running at the last sample. */
  backupRuns = false;
  /** The sample with the most resident memory of each node, since the phase began. */
  readonly peaks = new Map<string, Usage>();
  private phase = '';
  /** The length of each node's log at the last print. */
  private readonly logLengths = new Map<string, number>();
  private last: ReturnType<NodeWatch['mark']>;
  private readonly stallCauses: ReturnType<typeof watchStallCauses>;
  private readonly timers: readonly NodeJS.Timeout[];

  constructor(
    private readonly nodes: readonly ClusterNode[],
    private readonly pairs: Pairs,
  ) {
    this.last = this.mark();
    this.stallCauses = watchStallCauses(nodes);
    this.timers = [
      setInterval(() => this.sample(), sampleInterval),
      setInterval(() => this.print(), progressInterval),
    ];
  }

  /** Throws if a node has ended. */
  begin(phase: string): void {
    const ended = this.nodes.find(({ pid }) => pid === 0);
    if (ended) throw new Error(`${ended.id} has ended: ${ended.log.slice(-2_000)}`);
    this.phase = phase;
    this.peaks.clear();
    this.sample();
    progress(`${phase} …`);
  }

  /** The peak of the node with the most memory. */
  highestPeak(): Usage {
    return [...this.peaks.values()].reduce((a, b) => (residentMemory(b) > residentMemory(a) ? b : a));
  }

  /** Of the largest file. It is read from the disk, because etcd doesn't respond while it defragments. */
  databaseMebibytes(): number {
    const files = this.nodes.map(({ dataFolder }) => join(dataFolder, etcdFolder, 'member', 'snap', 'db'));
    return Math.max(...files.map((file) => statSync(file, { throwIfNoEntry: false })?.size ?? 0)) / 2 ** 20;
  }

  close(): void {
    for (const timer of this.timers) clearInterval(timer);
  }

  private sample(): void {
    this.backupRuns = false;
    for (const { id, pid } of this.nodes) {
      const [usage, peak] = [usageOf(pid), this.peaks.get(id)];
      if (!peak || residentMemory(usage) > residentMemory(peak)) this.peaks.set(id, usage);
      this.backupRuns ||= usage.resident.backup > 0;
    }
  }

  private mark() {
    const spent = startCpuMeter(this.nodes.map(({ pid }) => pid));
    return { time: performance.now(), messages: this.pairs.acknowledged, own: process.cpuUsage(), spent };
  }

  private print(): void {
    const { last, pairs } = this;
    const time = performance.now() - last.time;
    const { holdfast, index, etcd } = cpuPer(last.spent(), time);
    const { user, system } = process.cpuUsage(last.own);
    const cores = Object.entries({
      Holdfast: holdfast,
      'of which index': index,
      etcd,
      client: (user + system) / 1_000 / time,
    });
    const facts = [
      `${pairs.acknowledged.toLocaleString('en-US')} messages`,
      `${number((1_000 * (pairs.acknowledged - last.messages)) / time)}/s`,
      `slowest ${number(pairs.takeSlowest())} ms`,
      `database ${number(this.databaseMebibytes())} MiB`,
      `cores: ${cores.map(([name, used]) => `${name} ${used.toFixed(2)}`).join(', ')}`,
      ...(pairs.errors.size > 0 ? [`errors so far: ${pairs.describeErrors()}`] : []),
    ];
    progress(`${this.phase}: ${facts.join('; ')}`);
    progress(`  ${this.nodes.map(({ pid }) => describeMemory(usageOf(pid))).join(' | ')}`);
    this.stallCauses
      .then(async (describe) => progress(`  ${await describe()}`))
      .catch((error: unknown) => progress(`  ${String(error)}`));
    this.printWarnings();
    this.last = this.mark();
  }

  /** They explain a stall, and the logs are gone after the run. */
  private printWarnings(): void {
    for (const { id, log } of this.nodes) {
      const lines = log.slice(this.logLengths.get(id) ?? log.length).split('\n');
      this.logLengths.set(id, log.length);
      const warnings = lines.filter((line) => /"level":("warn"|"error"|[45]0)/.test(line));
      for (const line of warnings.slice(0, maxWarnings)) progress(`  ${id}: ${line.slice(0, 400)}`);
    }
  }
}
