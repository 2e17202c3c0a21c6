import { webhookPath } from '../../../../model/bots.js';
import { endpoint } from '../../../../rpc/http/endpoint.js';
import { eventHandler } from './event-requests.js';
import { opsgenie, opsgeniePath } from './opsgenie-api.js';
import { pagerDutyV1, pagerDutyV2 } from './pagerduty-api.js';
import { handleWebhook } from './webhook-requests.js';

export const webhookEndpoints = [
  endpoint(webhookPath, handleWebhook, { takesAlerts: true }),
  endpoint('/v2/enqueue', eventHandler(pagerDutyV2), { takesAlerts: true, isLeaf: true }),
  endpoint('/generic/2010-04-15/create_event.json', eventHandler(pagerDutyV1), {
    takesAlerts: true,
    isLeaf: true,
  }),
  endpoint(opsgeniePath, eventHandler(opsgenie), { takesAlerts: true }),
];
