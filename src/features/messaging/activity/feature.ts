import { defineFeature } from '../../define-feature.js';
import { notificationsFeature } from '../notifications/feature.js';
import { searchFeature } from '../search/feature.js';
import { ActivityList } from './activity-list.js';
import { activityRoutes } from './routes.js';

export const activityFeature = defineFeature({
  needs: [notificationsFeature, searchFeature],
  routes: activityRoutes,
  create: (parts) => ({
    services: { activity: new ActivityList(parts, async (query) => parts.search.ask(query)) },
  }),
});
