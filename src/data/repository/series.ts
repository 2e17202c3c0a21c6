// Several incarnations can write to one target: a rebuilt service, the old majority that has come back, or an empty one
// with the same configuration. Each is represented here by the newest snapshot of its series.
import type { SnapshotInfo } from './manifest.js';

export const day = 86_400_000;
/** Time for an operator to notice that the wrong service is writing. */
const minSuccession = 30 * day;

/** Newest first. */
export function inSeries(snapshots: readonly SnapshotInfo[], series: string): SnapshotInfo[] {
  return snapshots
    .filter((one) => one.series === series)
    .sort((a, b) => b.sequence - a.sequence || b.revision - a.revision || b.name.localeCompare(a.name));
}

export function newestOfEachSeries(snapshots: readonly SnapshotInfo[]): SnapshotInfo[] {
  const all = [...new Set(snapshots.map(({ series }) => series))];
  return all.flatMap((series) => inSeries(snapshots, series).slice(0, 1));
}

/** Whether `next` has written for `span` milliseconds without `old`, and is a later restore or has outgrown `old`. */
export function succeeds(next: SnapshotInfo, old: SnapshotInfo, span = 0): boolean {
  const alone = next.time - Math.max(old.time, next.since);
  const isRebuilt = next.generation > old.generation && next.counts.messages > 0;
  const hasOutgrown = next.counts.messages >= old.counts.messages && next.counts.accounts > 0;
  return alone > Math.max(span, minSuccession) && (isRebuilt || hasOutgrown);
}

/** The newest snapshot of the series that most likely is the real service. */
export function currentSnapshot(snapshots: readonly SnapshotInfo[]): SnapshotInfo | undefined {
  const newest = newestOfEachSeries(snapshots);
  return newest
    .filter((one) => !newest.some((other) => succeeds(other, one)))
    .sort(
      (a, b) =>
        Math.sign(b.counts.messages) - Math.sign(a.counts.messages) ||
        b.generation - a.generation ||
        b.counts.messages - a.counts.messages ||
        b.counts.accounts - a.counts.accounts ||
        b.time - a.time,
    )[0];
}
