import type { Histogram } from 'node:perf_hooks';
import { Gauge, collectDefaultMetrics, type Registry } from 'prom-client';

const never = 2 ** 31 - 1;

/** The standard `process_*` and `nodejs_*` metrics. `histogram`: of the event loop's delays in nanoseconds. */
export function addProcessMetrics(registry: Registry, histogram: Histogram): void {
  // prom-client counts the time between two timers as delay, so it would need a hundred timers a second.
  collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: never });
  const figures: readonly (readonly [string, string, () => number])[] = [
    ['min', 'Shortest', () => histogram.min],
    ['max', 'Longest', () => histogram.max],
    ['mean', 'Mean', () => histogram.mean],
    ['stddev', 'Standard deviation of the', () => histogram.stddev],
    ...[50, 90, 99].map((p) => [`p${p}`, `${p}th percentile of the`, () => histogram.percentile(p)] as const),
  ];
  for (const [i, [figure, words, read]] of figures.entries()) {
    const name = `nodejs_eventloop_lag_${figure}_seconds`;
    registry.removeSingleMetric(name);
    new Gauge({
      name,
      help: `${words} event loop delay since the metrics were last read`,
      registers: [registry],
      collect() {
        this.set(histogram.count === 0 ? 0 : read() / 1e9);
        if (i === figures.length - 1) histogram.reset();
      },
    });
  }
}
