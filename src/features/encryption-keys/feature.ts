import { adminFeature } from '../admin/feature.js';
import { defineFeature } from '../define-feature.js';
import { Identities } from './identities.js';
import { Inboxes } from './inboxes.js';
import { KeyBackup } from './key-backup.js';
import { Rosters } from './rosters.js';
import { encryptionRoutes } from './routes.js';
import { encryptionTables } from './tables.js';

export const encryptionKeysFeature = defineFeature({
  needs: [adminFeature],
  tables: encryptionTables,
  routes: encryptionRoutes,
  create: (parts) => ({
    services: {
      encryptionKeys: new Identities(parts),
      inboxes: new Inboxes(parts),
      keyBackup: new KeyBackup(parts),
      rosters: new Rosters(parts),
    },
  }),
});
