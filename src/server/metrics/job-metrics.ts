import { Counter, Gauge, Histogram } from 'prom-client';
import type { Registry } from 'prom-client';
import { jobOutcomes } from '../../platform/jobs/job.js';
import type { JobObserver, JobOutcome } from '../../platform/jobs/job.js';
import { FailureStreaks } from '../health/failure-streaks.js';

/** Milliseconds of failures after which a job counts as stuck. */
const stuckAfter = 15 * 60_000;
/** Other conditions explain the failures of these jobs better. */
const reportedElsewhere = /^(blob_copies|acme_\w*renewal|backup)$/;

/** Metrics of this node's background jobs. The label is `job_name`, because Prometheus sets `job` itself. */
export class JobMetrics implements JobObserver {
  readonly failures = new FailureStreaks({ span: stuckAfter, expiry: Infinity });
  private readonly runs = new Counter({
    name: 'holdfast_job_runs_total',
    help: "Completed background job runs by outcome: ok, error or skipped (usually because it was another node's turn)",
    labelNames: ['job_name', 'outcome'] as const,
    registers: [],
  });
  private readonly seconds = new Histogram({
    name: 'holdfast_job_run_seconds',
    help: 'Duration of background job runs, excluding skipped runs',
    labelNames: ['job_name'] as const,
    buckets: [0.01, 0.1, 1, 10, 60, 600, 3_600],
    registers: [],
  });
  private readonly lastSuccess = new Gauge({
    name: 'holdfast_job_last_success_timestamp_seconds',
    help: 'Unix time when a background job last succeeded on this node, or 0 if it has not succeeded since the node started',
    labelNames: ['job_name'] as const,
    registers: [],
  });

  addTo(registry: Registry): void {
    for (const metric of [this.runs, this.seconds, this.lastSuccess]) registry.registerMetric(metric);
  }

  /** Series begin at 0, so that `increase` sees the first failure. */
  onStart(name: string): void {
    for (const outcome of jobOutcomes) this.runs.inc({ job_name: name, outcome }, 0);
    this.seconds.zero({ job_name: name });
    this.lastSuccess.set({ job_name: name }, 0);
  }

  onRun(name: string, outcome: JobOutcome, milliseconds: number): void {
    this.runs.inc({ job_name: name, outcome });
    if (!reportedElsewhere.test(name)) this.failures.note(name, outcome === 'error');
    if (outcome !== 'skipped') this.seconds.observe({ job_name: name }, milliseconds / 1_000);
    if (outcome === 'ok') this.lastSuccess.setToCurrentTime({ job_name: name });
  }
}
