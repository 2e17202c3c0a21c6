import { adminFeature } from '../admin/feature.js';
import { defineFeature } from '../define-feature.js';
import { createModeration } from './create-moderation.js';
import { reportsField } from './export-lines.js';
import { moderationRoutes } from './routes.js';
import { moderationTables } from './tables.js';

export const moderationFeature = defineFeature({
  needs: [adminFeature],
  tables: moderationTables,
  routes: moderationRoutes,
  exportLines: [reportsField],
  create(parts) {
    const services = createModeration(parts);
    return { services, jobs: [services.serviceReports] };
  },
});
