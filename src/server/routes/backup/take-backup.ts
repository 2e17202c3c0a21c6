import { BackupService } from '../../../api/holdfast/internal/v1/backup_pb.js';
import { unary } from '../../rpc/route.js';

export const takeBackup = unary(BackupService.method.takeBackup, 'long', async ({ scheduledBackups }) => {
  const outcome = await scheduledBackups?.takeNow();
  return { ...outcome?.taken, error: outcome?.error ?? '' };
});
