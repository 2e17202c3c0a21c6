import { defineFeature } from '../../define-feature.js';
import { notificationsFeature } from '../../messaging/notifications/feature.js';
import { Notices } from './notices.js';
import { noticeRoutes } from './routes.js';
import { noticeTables } from './tables.js';

export const noticesFeature = defineFeature({
  needs: [notificationsFeature],
  tables: noticeTables,
  routes: noticeRoutes,
  create(parts) {
    const notices = new Notices(parts);
    return { services: { notices }, jobs: [notices.job] };
  },
});
