import { BackupService } from '../../api/holdfast/internal/v1/backup_pb.js';
import type { BackupScheduler } from '../../node/status/backup-scheduler.js';
import { operatorOnly } from '../../rpc/auth/policies.js';
import { unary, type Routes } from '../../rpc/route.js';

const { method } = BackupService;

export const backupRoutes: Routes<object, { readonly scheduledBackups: BackupScheduler }> = [
  unary(method.takeBackup, 'long', operatorOnly, async ({ server }) => {
    const outcome = await server.scheduledBackups.takeNow();
    return { ...outcome.taken, error: outcome.error ?? '' };
  }),
];
