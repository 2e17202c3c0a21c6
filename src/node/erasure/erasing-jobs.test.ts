import { expect, it, onTestFinished, vi } from 'vitest';
import { ErasingJobs } from './erasing-jobs.js';

it('reports the jobs that have failed to erase for three hours, until they succeed', () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const next = { onStart: vi.fn(), onRun: vi.fn() };
  const jobs = new ErasingJobs('node1', next, () => true);
  for (let hours = 0; hours < 3; hours += 1) {
    expect(jobs.conditions).toEqual([]);
    for (const name of ['packing', 'blob_copies', 'mail_digests']) jobs.onRun(name, 'error', 1);
    vi.advanceTimersByTime(3_600_000);
  }
  expect(jobs.conditions[0]?.message).toMatch(/: packing\.$/);
  expect(next.onRun).toHaveBeenCalledTimes(9);
  jobs.onRun('packing', 'ok', 1);
  expect(jobs.conditions).toEqual([]);
});
