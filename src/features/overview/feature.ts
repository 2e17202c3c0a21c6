import { adminFeature } from '../admin/feature.js';
import { defineFeature } from '../define-feature.js';
import { drillsFeature } from '../drills/feature.js';
import { escalationFeature } from '../escalation/feature.js';
import { Overview } from './overview.js';
import type { OutageAlerts } from './overview.js';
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
