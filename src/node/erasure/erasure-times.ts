import { day, hour } from '../../platform/time/durations.js';

/**
 * Milliseconds after a deletion at which erasure begins, and by which docs/admin/storage.md promises it. The wait lets
 * one erasure cover many deletions.
 */
export const erasureTimes = {
  database: { begins: 20 * hour, promised: day },
  log: { begins: 5 * day, promised: 7 * day },
  /** By the age of a snapshot, which can have text that was deleted hours before it, and was still in a pack. */
  snapshots: { begins: 3 * day + 6 * hour, promised: 4 * day },
} as const;

/** Milliseconds after a failed rewrite of a database until the next attempt. */
export const retryPause = hour / 2;
