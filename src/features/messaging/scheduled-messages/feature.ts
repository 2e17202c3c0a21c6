import { defineFeature } from '../../define-feature.js';
import { scheduledLines } from './export-lines.js';
import { scheduledMessageRoutes } from './routes.js';
import { ScheduledJob } from './scheduled-job.js';
import { ScheduledStore } from './scheduled-store.js';
import { scheduledTables } from './tables.js';

export const scheduledMessagesFeature = defineFeature({
  tables: scheduledTables,
  routes: scheduledMessageRoutes,
  exportLines: [scheduledLines],
  create(parts) {
    const job = new ScheduledJob(parts);
    return { services: { scheduled: new ScheduledStore(parts, job), scheduler: job.timers }, jobs: [job] };
  },
});
