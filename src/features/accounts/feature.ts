import { adminFeature } from '../admin/feature.js';
import { defineFeature } from '../define-feature.js';
import { drillsFeature } from '../drills/feature.js';
import { notificationsFeature } from '../notifications/feature.js';
import { singleSignOnFeature } from '../single-sign-on/feature.js';
import { teamsFeature } from '../teams/feature.js';
import { createAccounts } from './create-accounts.js';
import { accountRoutes } from './routes.js';

export const accountsFeature = defineFeature({
  needs: [adminFeature, drillsFeature, notificationsFeature, singleSignOnFeature, teamsFeature],
  routes: accountRoutes,
  create(parts) {
    const { accounts, taskSteps } = createAccounts(parts);
    return { services: { accounts }, hooks: { taskRunner: taskSteps } };
  },
});
