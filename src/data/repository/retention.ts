import { day } from '../../platform/time/durations.js';
import type { SnapshotInfo } from './manifest.js';

/**
 * How many snapshots stay: the `last` ones, and the newest of each of the last days, weeks and months that have one. Periods
 * are in UTC, and weeks begin on Monday. Default of each: 0.
 */
export type Retention = Readonly<
  Partial<Record<'last' | 'daily' | 'weekly' | 'monthly', number | undefined>>
>;

/** `snapshots`: newest first. The newest always stays. */
export function retained<T extends Pick<SnapshotInfo, 'time'>>(
  snapshots: readonly T[],
  { last = 0, daily = 0, weekly = 0, monthly = 0 }: Retention,
): Set<T> {
  const kept = new Set(snapshots.slice(0, Math.max(last, 1)));
  const keep = (count: number, periodOf: (time: number) => number | string): void => {
    const periods = new Set<number | string>();
    for (const snapshot of snapshots) {
      const period = periodOf(snapshot.time);
      if (periods.size >= count || periods.has(period)) continue;
      periods.add(period);
      kept.add(snapshot);
    }
  };
  keep(daily, (time) => Math.floor(time / day));
  // 1970 began on a Thursday.
  keep(weekly, (time) => Math.floor((time / day + 3) / 7));
  keep(monthly, (time) => new Date(time).toISOString().slice(0, 7));
  return kept;
}

/** Milliseconds that the periods reach back. */
export function spanOf({ daily = 0, weekly = 0, monthly = 0 }: Retention): number {
  return Math.max(daily, 7 * weekly, 31 * monthly) * day;
}
