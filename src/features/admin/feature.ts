import { defineFeature } from '../define-feature.js';
import { adminAccountRoutes } from './account-routes.js';
import { createAdmin } from './create-admin.js';
import { setupField } from './export-lines.js';
import { adminGroupRoutes } from './group-routes.js';
import { adminInvitationRoutes } from './invitation-routes.js';
import { adminSettingsRoutes } from './settings-routes.js';
import { adminTables } from './tables.js';

export const adminFeature = defineFeature({
  tables: adminTables,
  routes: [...adminAccountRoutes, ...adminGroupRoutes, ...adminInvitationRoutes, ...adminSettingsRoutes],
  exportLines: [setupField],
  create(parts) {
    const services = createAdmin(parts);
    return { services, jobs: [services.orders, services.auditLog] };
  },
});
