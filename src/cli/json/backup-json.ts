import type { BackupSchedule } from '../../client/types.js';
import { iso } from './iso-time.js';

export function backupScheduleJson(schedule: BackupSchedule): object {
  const { target, overdue, failures, lastSuccess: good, lastFailure: bad } = schedule;
  return {
    target,
    overdue,
    failures,
    local: schedule.local ?? false,
    on_data_disk: schedule.onDataDisk ?? false,
    verified_time: schedule.verifiedTime === undefined ? null : iso(schedule.verifiedTime),
    next_time: iso(schedule.nextTime),
    running_on: schedule.runningOn ?? null,
    last_success: good ? { time: iso(good.time), node_id: good.nodeId, snapshot: good.snapshot } : null,
    last_failure: bad ? { time: iso(bad.time), node_id: bad.nodeId, error: bad.error } : null,
  };
}
