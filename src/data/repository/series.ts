// Several incarnations can write to one target: a rebuilt service, the old majority that has come back, or a copy for
// practice. Each is represented here by the newest snapshot of its series. A copy beside the real service looks exactly
// like a rebuilt service beside its old majority, so neither of two that have written side by side replaces the other.
import { day } from '../../platform/time/durations.js';
import type { SnapshotInfo } from './manifest.js';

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

/** Whether `next` has written without `old` for `span` milliseconds, and for at least 30 days. */
export function outlasts(next: SnapshotInfo, old: SnapshotInfo, span = 0): boolean {
  return next.time - Math.max(old.time, next.since) > Math.max(span, minSuccession);
}

/** Whether `next` began after the last snapshot of `old`, and seems to continue its data. */
export function replaces(next: SnapshotInfo, old: SnapshotInfo): boolean {
  if (Math.max(old.time, old.since) >= next.since) return false;
  const total = old.counts.messages > 0 ? 'messages' : 'accounts';
  // A conversion or an import. Allows for deletions since the last snapshot.
  if (next.generation <= old.generation) return next.origin[total] >= 0.9 * old.counts[total];
  if (next.counts[total] === 0) return false;
  return next.origin.keptUntil >= old.time || next.counts[total] >= old.counts[total] || outlasts(next, old);
}

/**
 * The newest snapshot with the highest revision. It is not the newest of all if a copy of a data folder writes to the
 * series. `series`: newest first.
 */
export function furthest(series: readonly SnapshotInfo[]): SnapshotInfo[] {
  return series.toSorted((a, b) => b.revision - a.revision).slice(0, 1);
}

/** The snapshots that may be the last state of the real service. */
export function currentSnapshots(snapshots: readonly SnapshotInfo[]): SnapshotInfo[] {
  const newest = newestOfEachSeries(snapshots);
  const current = newest
    .filter((one) => !newest.some((other) => replaces(other, one)))
    .flatMap((one) => [...new Set([one, ...furthest(inSeries(snapshots, one.series))])]);
  const used = current.filter(({ counts }) => counts.messages > 0);
  return used.length > 0 ? used : current;
}

/** What to try instead of a damaged snapshot. Never one of a service that has written beside it. */
export function snapshotBefore(
  snapshots: readonly SnapshotInfo[],
  damaged: SnapshotInfo,
): SnapshotInfo | undefined {
  const own = inSeries(snapshots, damaged.series).find(({ sequence }) => sequence < damaged.sequence);
  return (
    own ??
    snapshots.find(({ series, time }) => series !== damaged.series && time === damaged.origin.keptUntil)
  );
}
