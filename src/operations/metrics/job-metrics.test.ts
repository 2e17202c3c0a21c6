import { Registry } from 'prom-client';
import { expect, it } from 'vitest';
import { JobMetrics } from './job-metrics.js';

it('takes neither a failed nor a skipped run for a success, and does not time a skipped one', async () => {
  const [metrics, registry] = [new JobMetrics(), new Registry()];
  metrics.addTo(registry);
  metrics.onStart('a');
  metrics.onRun('a', 'error', 1_500);
  metrics.onRun('a', 'skipped', 20);
  expect((await registry.metrics()).split('\n')).toEqual(
    expect.arrayContaining([
      'holdfast_job_runs_total{job_name="a",outcome="ok"} 0',
      'holdfast_job_runs_total{job_name="a",outcome="error"} 1',
      'holdfast_job_runs_total{job_name="a",outcome="skipped"} 1',
      'holdfast_job_run_seconds_sum{job_name="a"} 1.5',
      'holdfast_job_last_success_timestamp_seconds{job_name="a"} 0',
    ]),
  );
});
