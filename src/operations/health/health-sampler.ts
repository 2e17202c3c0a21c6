import type { Histogram } from 'node:perf_hooks';
import type { Logger } from 'pino';
import type { Registry } from 'prom-client';
import { Job } from '../../platform/jobs/job.js';
import type { Config } from '../../config/config.js';
import { AnnouncedFile } from '../../node/conditions/announced-file.js';
import { nodeName, type Condition } from '../../node/conditions/conditions.js';
import { certificateConditions } from '../metrics/certificate-conditions.js';
import type { CertificateSources } from '../metrics/certificate-metrics.js';
import type { JobMetrics } from '../metrics/job-metrics.js';
import { RateConditions, readCounts, readGauge } from '../metrics/rate-conditions.js';
import type { Cluster } from '../../node/status/cluster.js';

/** Milliseconds between samples. */
const interval = 10_000;

export type HealthSamplerDependencies = {
  readonly config: Config;
  /** The data folder of this server alone. */
  readonly folder: string;
  readonly cluster: Pick<Cluster, 'conditions' | 'ready'>;
  readonly registry: Registry;
  readonly certificates: CertificateSources;
  readonly jobs: JobMetrics;
  /** Of the event loop, in nanoseconds. Not the one behind the metrics, since each sample resets it. */
  readonly loopDelay: Histogram;
  readonly logger: Logger;
};

/** Adds the conditions that come from this server's own metrics, certificates and background jobs. */
export class HealthSampler {
  private readonly nodeId: string;
  private readonly rates: RateConditions;
  private readonly jobs: readonly Job[];
  private ofCertificates: readonly Condition[] = [];
  private unreadySamples = 0;

  constructor(private readonly dependencies: HealthSamplerDependencies) {
    const { config, folder, cluster, jobs, logger } = dependencies;
    this.nodeId = config.cluster?.nodeId ?? 'standalone';
    this.rates = new RateConditions(this.nodeId);
    const file = new AnnouncedFile(folder, cluster.conditions, logger);
    this.jobs = [
      new Job({
        name: 'health_samples',
        observer: jobs,
        interval,
        firstDelay: 0,
        run: async () => this.sample(),
        onError: (err, failures) => {
          if (failures === 1) logger.error({ err }, 'a health check failed');
        },
      }),
      // Separate, so that a hanging disk does not stop the samples.
      new Job({
        name: 'announced_file',
        observer: undefined,
        interval,
        firstDelay: 0,
        run: async () => file.sync(),
      }),
    ];
  }

  start(): void {
    const { conditions } = this.dependencies.cluster;
    conditions.watch(() => [...this.ofCertificates, ...this.rates.conditions, ...this.ofJobs]);
    for (const job of this.jobs) job.start();
  }

  /** Does not wait for a write, because the disk may hang. */
  close(): void {
    for (const job of this.jobs) void job.close();
  }

  private get ofJobs(): Condition[] {
    const { nodeId } = this;
    const { failing } = this.dependencies.jobs.failures;
    if (failing.length === 0) return [];
    const message = `These background jobs keep failing on ${nodeName(nodeId)}: ${failing.join(', ')}.`;
    const remedy = 'See its log for the cause. The jobs resume by themselves once it is fixed.';
    return [{ id: 'JOB_FAILING', severity: 'warning', nodeId, message, remedy }];
  }

  private async sample(): Promise<void> {
    const { config, cluster, registry, certificates, jobs, loopDelay } = this.dependencies;
    this.ofCertificates = certificateConditions(this.nodeId, certificates);
    // One unready sample may be an election. After two, the failures belong to an outage that has its own condition.
    this.unreadySamples = cluster.ready ? 0 : this.unreadySamples + 1;
    const isOutage = (id: string): boolean => ['NO_MAJORITY', 'NODE_DOWN', 'STORE_UNAVAILABLE'].includes(id);
    if (
      this.unreadySamples > 1 &&
      cluster.conditions.all.some(({ id, nodeId }) => nodeId === this.nodeId && isOutage(id))
    ) {
      this.rates.restart();
      jobs.failures.clear();
    }
    const { heapUsed, external } = process.memoryUsage();
    const loopDelaySeconds = loopDelay.percentile(99) / 1e9;
    loopDelay.reset();
    const connections = await readGauge(registry, 'holdfast_connections');
    this.rates.add(performance.now(), await readCounts(registry), {
      commitsWaiting: await readGauge(registry, 'holdfast_commits_waiting'),
      feedLagSeconds: await readGauge(registry, 'holdfast_feed_lag_seconds'),
      loopDelaySeconds,
      memoryBytes: heapUsed + external,
      connectionShare: connections / (config.limits.connections ?? Infinity),
    });
  }
}
