const hour = 3_600_000;
const day = 24 * hour;

/**
 * Milliseconds after a deletion at which erasure begins, and by which docs/admin/storage.md promises it. The wait lets
 * one erasure cover many deletions.
 */
export const erasureTimes = {
  database: { begins: 20 * hour, promised: day },
  log: { begins: 5 * day, promised: 7 * day },
} as const;

/** Milliseconds after a failed rewrite of a database until the next attempt. */
export const retryPause = hour / 2;
