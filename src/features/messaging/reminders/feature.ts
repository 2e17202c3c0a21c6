import { defineFeature } from '../../define-feature.js';
import { notificationsFeature } from '../notifications/feature.js';
import { reminderLines, textReminderLines } from './export-lines.js';
import { Reminders } from './reminders.js';
import { reminderRoutes } from './routes.js';
import { reminderTables } from './tables.js';

export const remindersFeature = defineFeature({
  needs: [notificationsFeature],
  tables: reminderTables,
  routes: reminderRoutes,
  exportLines: [reminderLines, textReminderLines],
  create(parts) {
    const reminders = new Reminders(parts);
    return { services: { reminders, reminderJob: reminders.timers }, jobs: [reminders.timers] };
  },
});
