import { defineFeature } from '../define-feature.js';
import { createScheduledMessages } from './create-scheduled-messages.js';
import { scheduledMessageRoutes } from './routes.js';
import { scheduledTables } from './tables.js';

export const scheduledMessagesFeature = defineFeature({
  tables: scheduledTables,
  routes: scheduledMessageRoutes,
  create(parts) {
    const services = createScheduledMessages(parts);
    return { services, jobs: [services.scheduler] };
  },
});
