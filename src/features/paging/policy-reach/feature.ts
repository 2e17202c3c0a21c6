import { botsFeature } from '../../integrations/bots/feature.js';
import { contactMethodsFeature } from '../contact-methods/feature.js';
import { defineFeature } from '../../define-feature.js';
import { escalationFeature } from '../escalation/feature.js';
import { noticesFeature } from '../notices/feature.js';
import { notificationsFeature } from '../../messaging/notifications/feature.js';
import { monitorsFeature } from '../monitors/feature.js';
import { EscalationPaths } from './escalation-paths.js';
import { PolicyPreviews } from './policy-previews.js';
import { PolicyWatch } from './policy-watch.js';
import { policyReachRoutes } from './routes.js';
import { policyReachTables } from './tables.js';

type PolicyReachFeatureOptions = {
  /** Milliseconds from a change to the check of the escalation steps that depend on it. Default: 3,000. */
  readonly policyDelay?: number;
};

export const policyReachFeature = defineFeature({
  needs: [
    botsFeature,
    contactMethodsFeature,
    escalationFeature,
    monitorsFeature,
    noticesFeature,
    notificationsFeature,
  ],
  tables: policyReachTables,
  routes: policyReachRoutes,
  create(parts, options: PolicyReachFeatureOptions) {
    const policyWatch = new PolicyWatch(parts, options.policyDelay);
    return {
      services: {
        escalationPaths: new EscalationPaths(parts),
        policyPreviews: new PolicyPreviews(parts),
        policyWatch,
      },
      jobs: [policyWatch],
    };
  },
});
