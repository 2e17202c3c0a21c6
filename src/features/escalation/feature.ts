import { EscalationPolicies } from './escalation-policies.js';
import { Escalations } from './escalations.js';
import { botsFeature } from '../bots/feature.js';
import { defineFeature } from '../define-feature.js';
import { noticesFeature } from '../notices/feature.js';
import { notificationsFeature } from '../notifications/feature.js';
import { AcknowledgeTokens } from './acknowledge-tokens.js';
import { EscalationJob } from './escalation-job.js';
import { Reachability } from './reachability.js';
import { escalationRoutes } from './routes.js';
import { escalationTables } from './tables.js';
import { UrgentChannels } from './urgent-channels.js';

type EscalationFeatureOptions = {
  /** The addresses of the page, for links in hooks. Default: none. */
  readonly pages?: () => readonly string[];
};

export const escalationFeature = defineFeature({
  needs: [botsFeature, noticesFeature, notificationsFeature],
  tables: escalationTables,
  routes: escalationRoutes,
  create(parts, options: EscalationFeatureOptions) {
    const { context, urgent, live, devicePush, mailOptions: mail } = parts;
    const acknowledgeTokens = new AcknowledgeTokens(context, urgent);
    const reachability = new Reachability(context, urgent, live, devicePush);
    const escalations = new Escalations(parts);
    const escalationPolicies = new EscalationPolicies({
      ...parts,
      store: context.store,
      hooks: parts.escalationHooks,
    });
    const services = { escalations, reachability, acknowledgeTokens, escalationPolicies };
    const pages = mail?.pages ?? options.pages;
    const channels = new UrgentChannels({ ...parts, ...services, services: parts.pushServices, mail, pages });
    return {
      services,
      jobs: [new EscalationJob({ ...parts, escalations, channels, isMyTurn: parts.isPagingTurn })],
    };
  },
});
