import { defineFeature } from '../../define-feature.js';
import { webhooksFeature } from '../../integrations/webhooks/feature.js';
import { monitorsFeature } from '../monitors/feature.js';
import { ZoneCheck } from './zone-check.js';

type ZoneCheckFeatureOptions = {
  /** Milliseconds from a change to the check of its time zone. Default: 3,000. */
  readonly policyDelay?: number;
};

export const zoneCheckFeature = defineFeature({
  needs: [monitorsFeature, webhooksFeature],
  create({ context }, { policyDelay }: ZoneCheckFeatureOptions) {
    const zoneCheck = new ZoneCheck(context, policyDelay);
    return { services: { zoneCheck }, jobs: [zoneCheck] };
  },
});
