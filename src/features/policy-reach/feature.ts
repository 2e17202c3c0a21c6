import { botsFeature } from '../bots/feature.js';
import { defineFeature } from '../define-feature.js';
import { escalationFeature } from '../escalation/feature.js';
import { noticesFeature } from '../notices/feature.js';
import { notificationsFeature } from '../notifications/feature.js';
import { PolicyPreviews } from './policy-previews.js';
import { PolicyWatch } from './policy-watch.js';
import { policyReachRoutes } from './routes.js';

type PolicyReachFeatureOptions = {
  /** Milliseconds from a change to the check of the escalation steps that depend on it. Default: 3,000. */
  readonly policyDelay?: number;
};

export const policyReachFeature = defineFeature({
  needs: [botsFeature, escalationFeature, noticesFeature, notificationsFeature],
  routes: policyReachRoutes,
  create(parts, options: PolicyReachFeatureOptions) {
    const withMethods = { ...parts, mail: parts.mailOptions, hooks: parts.hookOptions };
    const policyWatch = new PolicyWatch({ ...withMethods, delay: options.policyDelay });
    return {
      services: { policyPreviews: new PolicyPreviews(withMethods), policyWatch },
      jobs: [policyWatch],
    };
  },
});
