import { keyIn } from '../../chat/tables/partitions.js';
import { defineRecord, kinds, optionalSince, since, type RecordOf } from '../../chat/tables/record.js';
import { defineTable } from '../../chat/tables/table.js';
import type { BackupSchedule, Time } from '../../model/types.js';
import { targetName, type BackupConfig } from '../../config/backup-config.js';
import { hour } from '../../platform/time/durations.js';

const { text, number, time } = kinds;

/** What the nodes share about scheduled backups. '' and 0 stand for none. */
export type ScheduleRecord = RecordOf<typeof scheduleRecord>;
const scheduleRecord = defineRecord('backup schedule', {
  /** The node that takes a backup now. It rewrites the record to show that it is alive. */
  holder: text,
  /** The last good backup. `time`: of its data. `destination`: a digest of its target and recipients. */
  snapshot: text,
  node: text,
  time,
  endTime: time,
  destination: text,
  /** Since the last run without an error. */
  failures: number,
  /** The last failure. A later success keeps it. */
  error: text,
  errorNode: text,
  errorTime: time,
  /** The first of the `failures`. Records of version 1 lack it. */
  failingSince: since(2, time, 0),
  /** The last attempt found no room, or left out lost data. */
  problem: since(2, kinds.oneOf('', 'skipped', 'incomplete'), ''),
  /** Of the last backup that left out nothing. */
  verifiedTime: since(2, time, 0),
  /** Where the last good backup went. 'fallen-back': to the data's disk, unlike earlier ones. '' or missing: unknown. Needs schema 9. */
  disk: optionalSince(3, kinds.oneOf('', 'other', 'data', 'fallen-back'), ''),
});

/** The `destination` of daily snapshots, although each node has its own folder and key. */
export const localDestination = 'local';

const noSuccess = {
  snapshot: '',
  node: '',
  time: 0,
  endTime: 0,
  destination: '',
  verifiedTime: 0,
  disk: '',
} as const;

export const emptyRecord: ScheduleRecord = {
  ...noSuccess,
  holder: '',
  failures: 0,
  error: '',
  errorNode: '',
  errorTime: 0,
  failingSince: 0,
  problem: '',
};

/** Among the rows that describe the store itself, so a restored service begins with a backup of its own. */
export const scheduleTable = defineTable({ key: keyIn.store('backup-schedule'), record: scheduleRecord });

/** The first scheduled time after the last good backup. It is in the past if a backup was missed. */
export function nextBackupTime(config: BackupConfig, record: ScheduleRecord, now: Time): Time {
  const { interval, timeOfDay, local } = config;
  const { endTime } = record;
  // A clock that was ahead must not hold back backups until then.
  if (endTime > now + hour) return now;
  if (endTime === 0) return local && local.firstTime <= now + 2 * hour ? Math.max(local.firstTime, now) : now;
  // While only some nodes have `backup` in their configuration, snapshots must not take the turn of its backups.
  if (!isOwn(config, record)) return local ? endTime + interval * 1.25 : now;
  return timeOfDay + (Math.floor((endTime - timeOfDay) / interval) + 1) * interval;
}

/** A daily snapshot doesn't count as a configured backup, nor the reverse. */
function isOwn({ local }: BackupConfig, { destination }: ScheduleRecord): boolean {
  return (destination === localDestination) === (local !== undefined);
}

export function describeSchedule(config: BackupConfig, record: ScheduleRecord, now: Time): BackupSchedule {
  const own = isOwn(config, record) ? record : { ...record, ...noSuccess };
  const { holder, snapshot, node, time, failures, error, errorNode, errorTime } = own;
  const verifiedTime = failures === 0 ? time : own.verifiedTime;
  return {
    target: targetName(config),
    nextTime: nextBackupTime(config, record, now),
    // Leaves time for the backup itself, and for retries.
    overdue: time > 0 && now - time > config.interval + Math.max(config.interval / 4, hour),
    failures,
    ...(config.local && { local: true }),
    ...((own.disk === 'data' || own.disk === 'fallen-back') && { onDataDisk: true }),
    ...(verifiedTime > 0 && { verifiedTime }),
    ...(holder !== '' && { runningOn: holder }),
    ...(snapshot !== '' && { lastSuccess: { time, nodeId: node, snapshot } }),
    ...(error !== '' && { lastFailure: { time: errorTime, nodeId: errorNode, error } }),
  };
}
