import { keyIn } from '../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../chat/tables/record.js';
import { defineTable } from '../../chat/tables/table.js';
import type { BackupSchedule, Time } from '../../model/types.js';
import { targetName } from '../config/backup-config.js';
import type { BackupConfig } from '../config/backup-config.js';

/** What the nodes share about scheduled backups. '' and 0 stand for none. */
export type ScheduleRecord = {
  /** The node that takes a backup now. It rewrites the record to show that it is alive. */
  readonly holder: string;
  /** The last good backup. `time`: of its data. `destination`: a digest of its target and recipients. */
  readonly snapshot: string;
  readonly node: string;
  readonly time: Time;
  readonly endTime: Time;
  readonly destination: string;
  /** Since the last run without an error. */
  readonly failures: number;
  /** The last failure. A later success keeps it. */
  readonly error: string;
  readonly errorNode: string;
  readonly errorTime: Time;
};

export const emptyRecord: ScheduleRecord = {
  ...{ holder: '', snapshot: '', node: '', time: 0, endTime: 0, destination: '' },
  ...{ failures: 0, error: '', errorNode: '', errorTime: 0 },
};

const { text, number } = kinds;

/** Among the rows that describe the store itself, so a restored service begins with a backup of its own. */
export const scheduleTable = defineTable({
  key: keyIn.store('backup-schedule'),
  record: defineRecord<ScheduleRecord>('backup schedule', 1, {
    holder: text,
    snapshot: text,
    node: text,
    time: number,
    endTime: number,
    destination: text,
    failures: number,
    error: text,
    errorNode: text,
    errorTime: number,
  }),
  sinceSchema: 6,
});

const hour = 3_600_000;

/** The first scheduled time after the last good backup. It is in the past if a backup was missed. */
export function nextBackupTime(
  { interval, timeOfDay }: BackupConfig,
  { endTime }: ScheduleRecord,
  now: Time,
): Time {
  // A clock that was ahead must not hold back backups until then.
  if (endTime === 0 || endTime > now + hour) return now;
  return timeOfDay + (Math.floor((endTime - timeOfDay) / interval) + 1) * interval;
}

export function describeSchedule(config: BackupConfig, record: ScheduleRecord, now: Time): BackupSchedule {
  const { holder, snapshot, node, time, failures, error, errorNode, errorTime } = record;
  return {
    target: targetName(config),
    nextTime: nextBackupTime(config, record, now),
    // Leaves time for the backup itself, and for retries.
    overdue: time > 0 && now - time > config.interval + Math.max(config.interval / 4, hour),
    failures,
    ...(holder !== '' && { runningOn: holder }),
    ...(snapshot !== '' && { lastSuccess: { time, nodeId: node, snapshot } }),
    ...(error !== '' && { lastFailure: { time: errorTime, nodeId: errorNode, error } }),
  };
}
