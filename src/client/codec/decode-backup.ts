import type * as api from '../../api/holdfast/v1/cluster_pb.js';
import type { BackupSchedule } from '../types.js';
import { decodeTime } from './decode-time.js';

export function decodeBackupSchedule(schedule: api.BackupSchedule): BackupSchedule {
  const { target, overdue, failures, runningOn, lastSuccess: good, lastFailure: bad } = schedule;
  return {
    ...{ target, overdue, failures, nextTime: decodeTime(schedule.nextTime) },
    ...(runningOn !== '' && { runningOn }),
    ...(good && {
      lastSuccess: { time: decodeTime(good.time), nodeId: good.nodeId, snapshot: good.snapshot },
    }),
    ...(bad && { lastFailure: { time: decodeTime(bad.time), nodeId: bad.nodeId, error: bad.error } }),
  };
}
