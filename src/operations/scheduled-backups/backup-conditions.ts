// The thresholds are those of the backup alerts in ops/alerts.yaml. Errors can name a bucket, so no condition quotes one.
import type { BackupSchedule, Time } from '../../model/types.js';
import type { Condition } from '../../node/conditions/conditions.js';
import { hour } from '../../platform/time/durations.js';
import type { ScheduleRecord } from './schedule-record.js';

export type ScheduleFacts = {
  /** Milliseconds between backups. */
  readonly interval: number;
  readonly record: ScheduleRecord;
  readonly schedule: BackupSchedule;
  /** Milliseconds for which a running server could have taken the backup that is due. */
  readonly dueFor: number;
};

const maxManualAge = 7 * 24 * hour;
const manual = 'docs/admin/scheduled-backups.md';
const retry = 'Run "holdfast admin last-backup" to see why, fix the cause, and run "holdfast backup --now".';
const setUp = `Run "holdfast backup", and schedule backups (${manual}).`;

/** The trouble of scheduled backups, or of the daily snapshots. */
export function scheduleConditions(
  { interval, record, schedule, dueFor }: ScheduleFacts,
  now: Time,
): Condition[] {
  const { failures, failingSince, problem } = record;
  const noun = schedule.local ? 'daily snapshot' : 'scheduled backup';
  const failingFor = failures > 0 && failingSince > 0 ? now - failingSince : 0;
  // A server that was stopped for days gets time to catch up before anybody is paged.
  const lateFor = Math.max(dueFor, failingFor);
  const last = schedule.lastSuccess?.time;
  const conditions: Condition[] = [];
  if (failures > 0 && problem === 'skipped')
    conditions.push(
      warning(
        'BACKUP_SKIPPED',
        'Daily snapshots are being skipped because there is not enough free disk space.',
        `Free up space or enlarge the disk, or schedule backups to another machine instead (${manual}).`,
      ),
    );
  else if (failures > 0 && problem === 'incomplete')
    conditions.push(
      warning(
        'BACKUP_INCOMPLETE',
        `The last ${noun} lacks old messages or uploaded files that no server has.`,
        'Run "holdfast admin last-backup" to see which. An older backup may have them: see "Lost files and packs" in docs/admin/failures.md.',
      ),
    );
  // A record of version 1 doesn't say when the failures began.
  else if (failures > 0 && (failingSince === 0 || failingFor >= hour))
    conditions.push(warning('BACKUP_FAILED', `The last ${noun} reported a failure.`, retry));
  if (schedule.onDataDisk && record.disk === 'fallen-back')
    conditions.push(
      warning(
        'BACKUP_UNMOUNTED',
        `The last backup was written to the same disk as the data${record.node === 'standalone' ? '' : ` on ${record.node}`}, unlike earlier ones. The backup storage is probably not mounted.`,
        'Mount the storage, and run "holdfast backup --now". To keep backups on this disk, choose another "backup.folder".',
      ),
    );
  const isOld =
    last === undefined ? lateFor >= 2 * hour : now - last > 1.25 * interval + hour && lateFor >= hour;
  if (isOld) {
    const message =
      last === undefined
        ? `No ${noun} has succeeded yet.`
        : `The last successful ${noun} was taken at ${utc(last)}, and the next one is overdue.`;
    conditions.push({ id: 'BACKUP_OLD', severity: 'critical', nodeId: '', message, remedy: retry });
  }
  return conditions;
}

/** For a workspace that has no backups scheduled to another place. `last`: the time of the last `holdfast backup`. */
export function adviceConditions(last: Time | undefined, now: Time): Condition[] {
  if (last === undefined) return [warning('BACKUP_NONE', 'No backup has been recorded.', setUp)];
  if (now - last <= maxManualAge) return [];
  return [warning('BACKUP_OLD', `The last backup was taken at ${utc(last)}, more than 7 days ago.`, setUp)];
}

/** Operators may back up in ways that Holdfast doesn't see, so these are listed, but never announced. */
export function isBackupAdvice({ id, severity }: Pick<Condition, 'id' | 'severity'>): boolean {
  return id === 'BACKUP_NONE' || (id === 'BACKUP_OLD' && severity === 'warning');
}

export function utc(time: Time): string {
  return `${new Date(time).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
}

function warning(id: string, message: string, remedy: string): Condition {
  return { id, severity: 'warning', nodeId: '', message, remedy };
}
