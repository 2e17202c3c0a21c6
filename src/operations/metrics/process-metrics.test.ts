import { Registry } from 'prom-client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { LoopDelay } from './loop-delay.js';
import { addProcessMetrics } from './process-metrics.js';

it('does not count the time between two timers as delay, and starts afresh after each reading', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const [registry, delay] = [new Registry(), new LoopDelay()];
  onTestFinished(() => {
    delay.close();
    now.mockRestore();
    vi.useRealTimers();
  });
  addProcessMetrics(registry, delay.follow());
  const other = delay.follow();
  for (const time of [250, 1_000]) {
    now.mockReturnValue(time);
    await vi.advanceTimersByTimeAsync(250);
  }
  const read = (text: string, figure: string) =>
    Number(new RegExp(`^nodejs_eventloop_lag_${figure}_seconds (.*)`, 'm').exec(text)?.[1]);
  const metrics = await registry.metrics();
  expect(read(metrics, 'min')).toBeCloseTo(0);
  expect(read(metrics, 'p99')).toBeCloseTo(0.5);
  expect(read(await registry.metrics(), 'p99')).toBe(0);
  expect(other.count).toBe(2);
});
