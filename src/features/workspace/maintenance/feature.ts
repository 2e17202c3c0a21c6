import { defineFeature } from '../../define-feature.js';
import { maintenanceActions } from './audit-actions.js';
import { MaintenanceWindows } from './maintenance-windows.js';
import { maintenanceRoutes } from './routes.js';
import { maintenanceTables } from './tables.js';

export const maintenanceFeature = defineFeature({
  tables: maintenanceTables,
  routes: maintenanceRoutes,
  auditActions: maintenanceActions,
  create(parts) {
    const maintenance = new MaintenanceWindows(parts);
    return { services: { maintenance }, jobs: [maintenance] };
  },
});
