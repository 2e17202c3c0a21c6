import type { Route } from '../../rpc/route.js';
import { takeBackup } from './take-backup.js';

export const backupRoutes: readonly Route[] = [takeBackup];
