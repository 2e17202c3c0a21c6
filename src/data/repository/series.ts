// Several incarnations can write to one target: a rebuilt service, the old majority that has come back, or an empty one
// with the same configuration. Each is represented here by the newest snapshot of its series.
import type { SnapshotInfo } from './manifest.js';

export const day = 86_400_000;
/** Time for an operator to notice that the wrong service is writing. */
const minSuccession = 30 * day;

/** Whether `a` is more likely the real service than `b`. Earlier rules decide first. */
const precedence: readonly ((a: SnapshotInfo, b: SnapshotInfo) => boolean)[] = [
  (a, b) => a.counts.messages > 0 && b.counts.messages === 0,
  (a, b) => a.generation > b.generation,
  (a, b) => isLarger(a, b, 'messages'),
  (a, b) => isLarger(a, b, 'accounts'),
  (a, b) => a.time > b.time,
];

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

/** Whether `next` has written for `span` milliseconds without `old`, and is a later restore or as large as `old`. */
export function succeeds(next: SnapshotInfo, old: SnapshotInfo, span = 0): boolean {
  const alone = next.time - Math.max(old.time, next.since);
  const isRebuilt = next.generation > old.generation && next.counts.messages > 0;
  const isAsLarge = !isLarger(
    old,
    next,
    next.counts.messages + old.counts.messages > 0 ? 'messages' : 'accounts',
  );
  return alone > Math.max(span, minSuccession) && (isRebuilt || isAsLarge);
}

/** The newest snapshot of the series that most likely is the real service. */
export function currentSnapshot(snapshots: readonly SnapshotInfo[]): SnapshotInfo | undefined {
  const newest = newestOfEachSeries(snapshots);
  let candidates = newest.filter((one) => !newest.some((other) => succeeds(other, one)));
  for (const outranks of precedence)
    candidates = candidates.filter((one, _, all) => !all.some((other) => outranks(other, one)));
  return candidates[0];
}

/** Allows for deletions since a conversion, which begins a new series in the same generation. */
function isLarger(a: SnapshotInfo, b: SnapshotInfo, total: 'accounts' | 'messages'): boolean {
  return 0.9 * a.counts[total] > b.counts[total];
}
