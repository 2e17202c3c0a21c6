import { BackupService } from '../../api/holdfast/internal/v1/backup_pb.js';
import { operatorOnly } from '../../rpc/auth/policies.js';
import { unary } from '../../rpc/route.js';
import type { Route } from '../../rpc/route.js';

const { method } = BackupService;

export const backupRoutes: readonly Route[] = [
  unary(method.takeBackup, 'long', operatorOnly, async ({ scheduledBackups }) => {
    const outcome = await scheduledBackups?.takeNow();
    return { ...outcome?.taken, error: outcome?.error ?? '' };
  }),
];
