import { adminFeature } from '../admin/feature.js';
import { defineFeature } from '../define-feature.js';
import { createModeration } from './create-moderation.js';
import { moderationReasons } from './reasons.js';
import { moderationRoutes } from './routes.js';

export const moderationFeature = defineFeature({
  needs: [adminFeature],
  reasons: moderationReasons,
  routes: moderationRoutes,
  create(parts) {
    const services = createModeration(parts);
    return { services, jobs: [services.serviceReports] };
  },
});
