import { expect, it, onTestFinished, vi } from 'vitest';
import { FitnessMonitor } from './fitness-monitor.js';

it('takes most measurements apart from other jobs, and before it asks other nodes (G19)', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const onDoubt = vi.fn();
  const monitor = new FitnessMonitor({ engine: {}, onDoubt } as never);
  const sinceBeat: number[] = [];
  vi.spyOn(monitor.checks, 'round').mockImplementation(() => {
    sinceBeat.push(performance.now() % 1_000);
    monitor.checks.window.add({ member: 100 }, { member: 100 });
  });
  monitor.start();
  await vi.advanceTimersByTimeAsync(20_000);
  await monitor.close();
  expect(sinceBeat.filter((time) => time > 100).length).toBeGreaterThan(15);
  expect(onDoubt.mock.lastCall?.[0]).toBeGreaterThan(0);
});
