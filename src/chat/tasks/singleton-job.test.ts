import { expect, it, onTestFinished, vi } from 'vitest';
import { SingletonJob } from './singleton-job.js';

it("runs only on this node's turn, and continues after a failure", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let isMyTurn = false;
  const outcomes: string[] = [];
  const jobObserver = { onStart: vi.fn(), onRun: (_: string, outcome: string) => outcomes.push(outcome) };
  const onSkip = vi.fn();
  const run = vi.fn().mockRejectedValueOnce(new Error('the store is down'));
  const job = new SingletonJob(
    { context: { jobObserver }, isMyTurn: () => isMyTurn },
    { name: 'test', interval: 10, run, onSkip },
  );
  job.start();
  await vi.advanceTimersByTimeAsync(10);
  expect(job.mayContinue).toBe(false);
  isMyTurn = true;
  await vi.advanceTimersByTimeAsync(20);
  expect(outcomes).toEqual(['skipped', 'error', 'ok']);
  expect(onSkip).toHaveBeenCalledOnce();
  expect(job.mayContinue).toBe(true);
  await job.close();
  expect(job.mayContinue).toBe(false);
});
