import { endpoint } from '../../../../rpc/http/endpoint.js';
import { enqueuePath, handlePagerDutyEvent } from './pagerduty-requests.js';
import { handleWebhook, webhookPath } from './webhook-requests.js';

export const botEndpoints = [
  endpoint(webhookPath, handleWebhook, { takesAlerts: true }),
  endpoint(enqueuePath, handlePagerDutyEvent, { takesAlerts: true, isLeaf: true }),
];
