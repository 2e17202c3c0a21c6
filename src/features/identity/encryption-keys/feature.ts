import { isEncrypted } from '../../../model/content/encryption.js';
import { adminFeature } from '../../workspace/admin/feature.js';
import { defineFeature } from '../../define-feature.js';
import { notificationsFeature } from '../../messaging/notifications/feature.js';
import { keysInAccountFile } from './account-file.js';
import { encryptionActions } from './audit-actions.js';
import { DeviceMemory } from './device-memory.js';
import { encryptionLines } from './export-lines.js';
import { Identities } from './identities.js';
import { Inboxes } from './inboxes.js';
import { KeyBackup } from './key-backup.js';
import { Rosters } from './rosters.js';
import { encryptionRoutes } from './routes.js';
import { encryptionTables } from './tables.js';

const { backupKey, backupUsage } = encryptionTables;

export const encryptionKeysFeature = defineFeature({
  needs: [adminFeature, notificationsFeature],
  tables: encryptionTables,
  routes: encryptionRoutes,
  auditActions: encryptionActions,
  exportLines: encryptionLines,
  create: (parts) => ({
    services: {
      encryptionKeys: new Identities(parts),
      deviceMemory: new DeviceMemory(parts),
      inboxes: new Inboxes(parts),
      keyBackup: new KeyBackup(parts),
      rosters: new Rosters(parts),
    },
    hooks: {
      accountFile: keysInAccountFile(parts.context),
      deletedGroupRows: (accountId, groupId) =>
        isEncrypted(groupId)
          ? [backupKey.range(accountId, groupId), backupUsage.range(accountId, groupId)]
          : [],
    },
  }),
});
