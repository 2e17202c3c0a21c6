import { defineFeature } from '../../define-feature.js';
import { alertsFeature } from '../../paging/alerts/feature.js';
import { botsFeature } from '../bots/feature.js';
import { webhookEndpoints } from './http/endpoints.js';
import { Webhooks } from './webhooks.js';

export const webhooksFeature = defineFeature({
  needs: [alertsFeature, botsFeature],
  endpoints: webhookEndpoints,
  create: (parts) => ({ services: { webhooks: new Webhooks(parts) } }),
});
