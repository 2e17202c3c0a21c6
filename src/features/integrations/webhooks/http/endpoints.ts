import { endpoint } from '../../../../rpc/http/endpoint.js';
import { enqueuePath, handlePagerDutyEvent } from './pagerduty-requests.js';
import { handleWebhook } from './webhook-requests.js';
import { webhookPath } from '../../../../model/bots.js';

export const webhookEndpoints = [
  endpoint(webhookPath, handleWebhook, { takesAlerts: true }),
  endpoint(enqueuePath, handlePagerDutyEvent, { takesAlerts: true, isLeaf: true }),
];
