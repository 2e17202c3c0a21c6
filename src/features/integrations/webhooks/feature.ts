import { defineFeature } from '../../define-feature.js';
import { alertsFeature } from '../../paging/alerts/feature.js';
import { botsFeature } from '../bots/feature.js';
import { webhookEndpoints } from './http/endpoints.js';
import { Webhooks } from './webhooks.js';
import { BotAuditLog } from '../bots/accounts/bot-audit-log.js';
import { Integrations } from './integrations.js';
import { Refusals } from './refusals.js';
import { RequestLog } from './request-log.js';
import { integrationRoutes } from './routes.js';
import { integrationTables } from './tables.js';
import { integrationsField } from './export-lines.js';

/** Incoming webhooks, other pagers' APIs, and integrations with their rules. */
export const webhooksFeature = defineFeature({
  needs: [alertsFeature, botsFeature],
  tables: integrationTables,
  routes: integrationRoutes,
  endpoints: webhookEndpoints,
  exportLines: [integrationsField],
  create(given) {
    const parts = { ...given, requestLog: new RequestLog(given) };
    const refusals = new Refusals(parts);
    const webhooks = new Webhooks({ ...parts, refusals });
    given.alertTimers.onSweep(async (botId) => parts.requestLog.sweep(botId));
    return {
      services: {
        integrations: new Integrations({ ...parts, webhooks, auditLog: new BotAuditLog(parts) }),
        refusals,
        webhooks,
      },
    };
  },
});
