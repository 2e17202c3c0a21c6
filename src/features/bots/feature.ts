import { adminFeature } from '../admin/feature.js';
import { defineFeature } from '../define-feature.js';
import { filesFeature } from '../files/feature.js';
import { noticesFeature } from '../notices/feature.js';
import { notificationsFeature } from '../notifications/feature.js';
import { BotUse } from './accounts/bot-use.js';
import { botAdminRoutes } from './admin-routes.js';
import { botRoutes } from './bot-routes.js';
import { createBots } from './create-bots.js';
import type { HookOptions } from './create-bots.js';
import { botEventTables } from './event-queue/bot-event-tables.js';
import { botField } from './export-lines.js';
import { StormJob } from './incoming-webhooks/storm-job.js';
import { webhookTables } from './incoming-webhooks/webhook-tables.js';
import { interactionRoutes } from './interaction-routes.js';
import { interactionTables } from './interactions/interaction-tables.js';
import { botTables } from './tables.js';

type BotsFeatureOptions = {
  /** Default: bots can have no hooks. */
  readonly hooks?: HookOptions | undefined;
};

export const botsFeature = defineFeature({
  needs: [adminFeature, filesFeature, noticesFeature, notificationsFeature],
  tables: { ...botTables, ...botEventTables, ...interactionTables, ...webhookTables },
  routes: [...botAdminRoutes, ...botRoutes, ...interactionRoutes],
  exportLines: [botField],
  create(parts, options: BotsFeatureOptions) {
    const { hookJob, ...services } = createBots(parts, options.hooks);
    const stormJob = new StormJob({ ...parts, isMyTurn: parts.isPagingTurn });
    const botUse = new BotUse(parts.context);
    return {
      services: { ...services, stormJob, hookOptions: options.hooks },
      jobs: [hookJob, stormJob],
      hooks: {
        onConversation: () => services.botReads.refresh(),
        onBotRequest: (botId) => botUse.note(botId),
        withheldRows: async (...block) => services.ephemeral.writtenSince(...block),
      },
    };
  },
});
