import { defineFeature } from '../define-feature.js';
import { createAdmin } from './create-admin.js';

export const adminFeature = defineFeature({
  create(parts) {
    const services = createAdmin(parts);
    return { services, jobs: [services.orders, services.auditLog] };
  },
});
