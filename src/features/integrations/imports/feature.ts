import { adminFeature } from '../../workspace/admin/feature.js';
import { defineFeature } from '../../define-feature.js';
import { emailInvitationsFeature } from '../../identity/email-invitations/feature.js';
import { emojiFeature } from '../../messaging/emoji/feature.js';
import { filesFeature } from '../../messaging/files/feature.js';
import { noFiles, type FilesFeatureOptions } from '../../messaging/files/file-options.js';
import { importActions } from './audit-actions.js';
import { ImportStore } from './import-store.js';
import { importedPersonLines, mergedChannelLines } from './export-lines.js';
import { importRoutes } from './routes.js';
import { importTables } from './tables.js';

export const importsFeature = defineFeature({
  needs: [adminFeature, emailInvitationsFeature, emojiFeature, filesFeature],
  tables: importTables,
  routes: importRoutes,
  auditActions: importActions,
  exportLines: [importedPersonLines, mergedChannelLines],
  create: (parts, { files = noFiles }: FilesFeatureOptions) => ({
    services: { imports: new ImportStore(parts, files) },
  }),
});
