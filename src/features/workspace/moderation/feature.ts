import { adminFeature } from '../admin/feature.js';
import { defineFeature } from '../../define-feature.js';
import { moderationActions } from './audit-actions.js';
import { reportsField } from './export-lines.js';
import { Moderation } from './moderation.js';
import { Reports } from './reports.js';
import { moderationRoutes } from './routes.js';
import { ServiceReports } from './service-reports.js';
import { moderationTables } from './tables.js';

export const moderationFeature = defineFeature({
  needs: [adminFeature],
  tables: moderationTables,
  routes: moderationRoutes,
  auditActions: moderationActions,
  exportLines: [reportsField],
  create(parts) {
    const serviceReports = new ServiceReports(parts);
    const reports = new Reports({ ...parts, serviceReports });
    return {
      services: { reports, serviceReports, moderation: new Moderation(parts) },
      jobs: [serviceReports.pruning],
    };
  },
});
