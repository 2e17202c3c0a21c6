import { setTimeout as sleep } from 'node:timers/promises';

/** Waits for the work, but no longer than this. Never throws. The timer keeps the process alive meanwhile. */
export async function within(milliseconds: number, work: Promise<void>): Promise<void> {
  const done = new AbortController();
  await Promise.race([work, sleep(milliseconds, undefined, { signal: done.signal })]).catch(() => undefined);
  done.abort();
}
