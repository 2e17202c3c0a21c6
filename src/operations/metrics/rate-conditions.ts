import type { Registry } from 'prom-client';
import { nodeName, type Condition } from '../../node/conditions/conditions.js';
import { limitReasons } from '../../rpc/limits/limit-reasons.js';
import { rateRules, type Counts, type Levels } from './rate-rules.js';

const longestWindow = Math.max(...rateRules.map(({ window = 0 }) => window));

/** Applies the rules to samples of this node's metrics, as Prometheus would. */
export class RateConditions {
  conditions: readonly Condition[] = [];
  private samples: { readonly time: number; readonly counts: Counts }[] = [];
  /** By rule id. */
  private readonly holdingSince = new Map<string, number>();

  constructor(private readonly nodeId: string) {}

  /** `time`: milliseconds of a monotonic clock. */
  add(time: number, counts: Counts, levels: Levels): void {
    this.samples = [...this.samples.filter((one) => time - one.time <= longestWindow), { time, counts }];
    this.conditions = rateRules.flatMap((rule): Condition[] => {
      const { id, window = 0, lasting = 0, remedy } = rule;
      const before = this.samples.find((one) => time - one.time <= window)?.counts ?? counts;
      if (!rule.holds((name) => counts[name] - before[name], levels)) {
        this.holdingSince.delete(id);
        return [];
      }
      const since = this.holdingSince.get(id) ?? time;
      this.holdingSince.set(id, since);
      if (time - since < lasting) return [];
      const nodeId = rule.isClusterWide ? '' : this.nodeId;
      return [{ id, severity: 'warning', nodeId, message: rule.message(nodeName(this.nodeId)), remedy }];
    });
  }

  /** Forgets what has been counted, so that the effects of an outage do not appear after its end. */
  restart(): void {
    this.samples = [];
    this.holdingSince.clear();
  }
}

type Series = { readonly value: number; readonly labels: Readonly<Record<string, unknown>> };

/** Throws if a metric is missing, so that renaming one cannot turn a rule off. */
async function seriesOf(registry: Registry, name: string): Promise<readonly Series[]> {
  const metric = registry.getSingleMetric(name);
  if (!metric) throw new Error(`there is no metric ${name}`);
  return (await metric.get()).values;
}

/** `wanted`: the values that each label may have. */
function sum(series: readonly Series[], wanted: Readonly<Record<string, readonly unknown[]>> = {}): number {
  return series
    .filter(({ labels }) => Object.entries(wanted).every(([name, values]) => values.includes(labels[name])))
    .reduce((total, { value }) => total + value, 0);
}

export async function readCounts(registry: Registry): Promise<Counts> {
  const calls = await seriesOf(registry, 'holdfast_calls_total');
  const refusals = await seriesOf(registry, 'holdfast_refusals_total');
  const callTimes = await seriesOf(registry, 'holdfast_call_seconds');
  const batchTimes = await seriesOf(registry, 'holdfast_commit_batch_seconds');
  const refused = (...reason: readonly string[]): number => sum(refusals, { reason });
  const sendsWithin = (le: unknown): number => sum(callTimes, { method: ['SendMessage'], le: [le] });
  const batchesWithin = (le: unknown): number => sum(batchTimes, { le: [le] });
  return {
    calls: sum(calls),
    unavailable: sum(calls, { status: ['UNAVAILABLE'] }),
    internal: refused('INTERNAL'),
    refusedFiles: refused('FILES_FULL', 'FILES_UNAVAILABLE'),
    guesses: refused('LOGIN_DELAYED', 'LOGINS_TOO_MANY', 'CODES_PAUSED'),
    limited: refused(...limitReasons),
    overloaded: refused('SERVER_OVERLOADED'),
    slowReaders: refused('SUBSCRIBER_SLOW'),
    sends: sendsWithin('+Inf'),
    slowSends: sendsWithin('+Inf') - sendsWithin(1),
    batches: batchesWithin('+Inf'),
    slowBatches: batchesWithin('+Inf') - batchesWithin(0.5),
    unknownCommits: sum(await seriesOf(registry, 'holdfast_commits_total'), { outcome: ['unknown'] }),
    leaderChanges: await readGauge(registry, 'holdfast_leader_changes_total'),
  };
}

export async function readGauge(registry: Registry, name: string): Promise<number> {
  return sum(await seriesOf(registry, name));
}
