import { defineFeature } from '../../define-feature.js';
import { AccountFileStore } from './account-file.js';
import { accountExportActions } from './audit-actions.js';
import { accountExportRoutes } from './routes.js';

/** Other features add to the file with `accountExport` in their tables, or with the hook `accountFile`. */
export const accountExportFeature = defineFeature({
  routes: accountExportRoutes,
  auditActions: accountExportActions,
  create: (parts) => ({ services: { accountFiles: new AccountFileStore(parts) } }),
});
