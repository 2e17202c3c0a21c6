import { adminFeature } from '../../workspace/admin/feature.js';
import { defineFeature } from '../../define-feature.js';
import { singleSignOnFeature } from '../single-sign-on/feature.js';
import { Accounts } from './accounts.js';
import { accountRoutes } from './routes.js';
import { TaskSteps } from './task-steps.js';

export const accountsFeature = defineFeature({
  needs: [adminFeature, singleSignOnFeature],
  routes: accountRoutes,
  create(parts) {
    const steps = new TaskSteps(parts);
    return { services: { accounts: new Accounts({ ...parts, steps }) }, hooks: { taskRunner: steps } };
  },
});
