import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { lowerPriority } from '../../platform/lower-priority.js';
import type { Store } from '../../storage/kv/store.js';

/** Milliseconds of work between two rests, and of the longest rest. */
const slice = 10;
const maxRest = 250;
/** While people write, the work rests this many times as long as it takes. */
const busyRestFactor = 3;
/** Commits per second that can only come from people. The backup itself writes every few seconds. */
const busyRate = 10;
/** Steps of niceness. */
export const backgroundNiceness = 10;

/**
 * Returns a function to await between steps, which rests for at least as long as the work has taken. A low priority alone
 * does not spare etcd or the disk.
 */
export function createPacer(isBusy: () => boolean): () => Promise<void> {
  let began = performance.now();
  let resting: Promise<void> | undefined;
  return async () => {
    const worked = performance.now() - began;
    if (worked < slice) return;
    // Parallel transfers rest together.
    const factor = isBusy() ? busyRestFactor : 1;
    resting ??= sleep(factor * Math.min(worked, maxRest)).then(() => {
      began = performance.now();
      resting = undefined;
    });
    await resting;
  };
}

/** Returns a function that tells whether people have been writing since its last call. It never throws. */
export function watchWriting(store: Pick<Store, 'read'>): () => Promise<boolean> {
  let last = { revision: Infinity, at: 0 };
  return async () => {
    const before = last;
    const { revision } = await store.read([], { atLeast: 0 }).catch(() => before);
    last = { revision, at: performance.now() };
    return 1_000 * (revision - before.revision) >= busyRate * (last.at - before.at);
  };
}

/** Lets the server have the processor first, and lets the kernel take this process if memory runs out. */
export function giveWay(niceness = backgroundNiceness): void {
  lowerPriority(niceness);
  try {
    writeFileSync('/proc/self/oom_score_adj', '1000');
  } catch {
    // The backup works without it.
  }
}
