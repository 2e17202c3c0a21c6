import { printable } from '../../client/display-text/printable.js';
import type { BackupSchedule } from '../../client/types.js';
import { localTime } from './lines.js';

export const localSnapshotsNote =
  "Daily snapshots are kept in the data folder of the server that takes them. They don't replace an off-site backup (docs/admin/scheduled-backups.md).";

export function backupScheduleLines(schedule: BackupSchedule | undefined): string[] {
  if (!schedule) return [];
  if (schedule.local) return [localSnapshotsNote, ...snapshotLines(schedule)].map((line) => printable(line));
  const { target, overdue, failures, runningOn, lastSuccess: good, lastFailure: bad } = schedule;
  const time = localTime(schedule.nextTime);
  const due = overdue ? `overdue (scheduled for ${time})` : `due ${time}`;
  const lines = [
    runningOn === undefined
      ? `The next backup to ${target} is ${due}.`
      : `A backup to ${target} is running${on(runningOn)}.`,
    good
      ? `The last successful backup was made on ${localTime(good.time)}${on(good.nodeId)}: ${good.snapshot}`
      : 'No backup has succeeded yet.',
  ];
  if (bad)
    lines.push(
      `${failures > 0 ? 'The last' : 'An earlier'} attempt failed ${localTime(bad.time)}${on(bad.nodeId)}: ${bad.error}`,
    );
  return lines.map((line) => printable(line));
}

/** Leaves out `target`, the folder of the node that was asked, because another node may take the snapshots. */
function snapshotLines({
  runningOn,
  nextTime,
  failures,
  lastSuccess: good,
  lastFailure: bad,
}: BackupSchedule): string[] {
  return [
    ...(good
      ? [`The last snapshot was made on ${localTime(good.time)}${on(good.nodeId)}: ${good.snapshot}`]
      : []),
    runningOn === undefined
      ? `The next snapshot is due ${localTime(nextTime)}.`
      : `A snapshot is being taken${on(runningOn)}.`,
    ...(bad && failures > 0
      ? [`The last attempt failed ${localTime(bad.time)}${on(bad.nodeId)}: ${bad.error}`]
      : []),
  ];
}

function on(nodeId: string): string {
  return nodeId === 'standalone' ? '' : ` on ${nodeId}`;
}
