import type { MessageInitShape } from '@bufbuild/protobuf';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import type { BackupScheduleSchema } from '../../api/holdfast/v1/cluster_pb.js';
import type { BackupSchedule } from '../../model/types.js';

export function encodeBackupSchedule(
  schedule: BackupSchedule,
): MessageInitShape<typeof BackupScheduleSchema> {
  const { nextTime, lastSuccess, lastFailure, verifiedTime, ...rest } = schedule;
  return {
    ...rest,
    nextTime: timestampFromMs(Math.round(nextTime)),
    ...(verifiedTime !== undefined && { verifiedTime: timestampFromMs(verifiedTime) }),
    ...(lastSuccess && { lastSuccess: { ...lastSuccess, time: timestampFromMs(lastSuccess.time) } }),
    ...(lastFailure && { lastFailure: { ...lastFailure, time: timestampFromMs(lastFailure.time) } }),
  };
}
