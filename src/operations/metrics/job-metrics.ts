import { Counter, Gauge, Histogram, type Registry } from 'prom-client';
import { jobOutcomes, type JobObserver, type JobOutcome } from '../../platform/jobs/job.js';
import { Rest } from '../../platform/jobs/rest.js';
import { FailureStreaks } from '../../node/conditions/failure-streaks.js';

/** Milliseconds of failures after which a job counts as stuck. */
const stuckAfter = 15 * 60_000;
/** Other conditions explain the failures of these jobs better. */
const reportedElsewhere = /^(blob_copies|acme_\w*renewal|backup)$/;

/** Reaches the metrics when those are read, which spares each run the look-up of labels. */
type Tally = { readonly runs: Record<JobOutcome, number>; lastSuccess: number };

/** Metrics of this node's background jobs. The label is `job_name`, because Prometheus sets `job` itself. */
export class JobMetrics implements JobObserver {
  readonly rest = new Rest();
  readonly failures = new FailureStreaks({ span: stuckAfter, expiry: Infinity });
  private readonly tallies = new Map<string, Tally>();
  private readonly runs: Counter = new Counter({
    name: 'holdfast_job_runs_total',
    help: "Completed background job runs by outcome: ok, error or skipped (usually because it was another node's turn)",
    labelNames: ['job_name', 'outcome'] as const,
    registers: [],
    collect: () => {
      this.runs.reset();
      for (const [name, { runs }] of this.tallies)
        for (const outcome of jobOutcomes) this.runs.inc({ job_name: name, outcome }, runs[outcome]);
    },
  });
  private readonly seconds = new Histogram({
    name: 'holdfast_job_run_seconds',
    help: 'Duration of background job runs, excluding skipped runs',
    labelNames: ['job_name'] as const,
    buckets: [0.01, 0.1, 1, 10, 60, 600, 3_600],
    registers: [],
  });
  private readonly lastSuccess: Gauge = new Gauge({
    name: 'holdfast_job_last_success_timestamp_seconds',
    help: 'Unix time when a background job last succeeded on this node, or 0 if it has not succeeded since the node started',
    labelNames: ['job_name'] as const,
    registers: [],
    collect: () => {
      for (const [name, { lastSuccess }] of this.tallies)
        this.lastSuccess.set({ job_name: name }, lastSuccess);
    },
  });

  addTo(registry: Registry): void {
    for (const metric of [this.runs, this.seconds, this.lastSuccess]) registry.registerMetric(metric);
  }

  /** Series begin at 0, so that `increase` sees the first failure. */
  onStart(name: string): void {
    this.tallyOf(name).lastSuccess = 0;
    this.seconds.zero({ job_name: name });
  }

  onRun(name: string, outcome: JobOutcome, milliseconds: number): void {
    const tally = this.tallyOf(name);
    tally.runs[outcome] += 1;
    if (!reportedElsewhere.test(name)) this.failures.note(name, outcome === 'error');
    if (outcome !== 'skipped') this.seconds.observe({ job_name: name }, milliseconds / 1_000);
    if (outcome === 'ok') tally.lastSuccess = Date.now() / 1_000;
  }

  private tallyOf(name: string): Tally {
    const tally = this.tallies.get(name) ?? { runs: { ok: 0, error: 0, skipped: 0 }, lastSuccess: 0 };
    this.tallies.set(name, tally);
    return tally;
  }
}
