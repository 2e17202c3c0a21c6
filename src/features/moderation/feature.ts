import { adminFeature } from '../admin/feature.js';
import { defineFeature } from '../define-feature.js';
import { createModeration } from './create-moderation.js';

export const moderationFeature = defineFeature({
  needs: [adminFeature],
  create(parts) {
    const services = createModeration(parts);
    return { services, jobs: [services.serviceReports] };
  },
});
