import { adminFeature } from '../admin/feature.js';
import { defineFeature } from '../../define-feature.js';
import { drillsFeature } from '../../paging/drills/feature.js';
import { escalationFeature } from '../../paging/escalation/feature.js';
import { Overview, type OutageAlerts } from './overview.js';
import { overviewRoutes } from './routes.js';

type OverviewFeatureOptions = {
  /** Default: none. */
  readonly outageAlerts?: OutageAlerts;
};

export const overviewFeature = defineFeature({
  needs: [adminFeature, drillsFeature, escalationFeature],
  routes: overviewRoutes,
  create: (parts, options: OverviewFeatureOptions) => ({
    services: { overview: new Overview(parts, options.outageAlerts) },
  }),
});
