import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { AdminService } from '../../../api/holdfast/v1/admin_pb.js';
import { actorOf } from '../../auth/admin-actor.js';
import { encodeBackupSchedule } from '../../codec/encode-backup.js';
import { unary } from '../../rpc/route.js';

export const getLastBackup = unary(AdminService.method.getLastBackup, 'read', async (call) => {
  const manual = await call.chat.backups.get(await actorOf(call));
  const schedule = call.scheduledBackups?.schedule;
  const time = schedule?.lastSuccess ? Math.max(schedule.lastSuccess.time, manual ?? 0) : manual;
  const { backupCommand: command = '' } = call;
  return {
    command,
    ...(time !== undefined && { backupTime: timestampFromMs(time) }),
    ...(schedule && { schedule: encodeBackupSchedule(schedule) }),
  };
});
