import { adminFeature } from '../../workspace/admin/feature.js';
import { defineFeature } from '../../define-feature.js';
import { filesFeature } from '../../messaging/files/feature.js';
import { noticesFeature } from '../../paging/notices/feature.js';
import { notificationsFeature } from '../../messaging/notifications/feature.js';
import { repliesInAccountFile } from './account-file.js';
import { retireBotId } from './accounts/bot-accounts.js';
import { BotAuditLog } from './accounts/bot-audit-log.js';
import { BotCreators } from './accounts/bot-creators.js';
import { BotGuard } from './accounts/bot-guard.js';
import { BotMembers } from './accounts/bot-members.js';
import { BotProfiles } from './accounts/bot-profile.js';
import { BotReads } from './accounts/bot-reads.js';
import { BotSharing } from './accounts/bot-sharing.js';
import { BotUse } from './accounts/bot-use.js';
import { botAdminRoutes } from './admin-routes.js';
import { botActions } from './audit-actions.js';
import { BotAdministration } from './bot-administration.js';
import { botRoutes } from './bot-routes.js';
import { Bots } from './bots.js';
import { botEventTables } from './event-queue/bot-event-tables.js';
import { BotEvents } from './event-queue/bot-events.js';
import { EventLosses } from './event-queue/event-losses.js';
import { botField } from './export-lines.js';
import { interactionRoutes } from './interaction-routes.js';
import { ButtonPresses } from './interactions/button-presses.js';
import { EphemeralReplies } from './interactions/ephemeral-replies.js';
import { interactionTimers } from './interactions/expiring-rows.js';
import { interactionTables } from './interactions/interaction-tables.js';
import { SlashCommands } from './interactions/slash-commands.js';
import { BotSweep } from './outgoing-hooks/bot-sweep.js';
import { EscalationHooks } from './outgoing-hooks/escalation-hooks.js';
import { noHookClient, type HookClient } from './outgoing-hooks/hook-client.js';
import { HookJob } from './outgoing-hooks/hook-job.js';
import { HookSender } from './outgoing-hooks/hook-sender.js';
import { botSecrets } from './secrets.js';
import { botTables } from './tables.js';

type BotsFeatureOptions = {
  /** Default: bots can have no hooks. `interval`: milliseconds between checks which hooks are due. Default: 250. */
  readonly hooks?: { readonly caller: HookClient; readonly interval?: number } | undefined;
};

export const botsFeature = defineFeature({
  needs: [adminFeature, filesFeature, noticesFeature, notificationsFeature],
  tables: { ...botTables, ...botEventTables, ...interactionTables },
  routes: [...botAdminRoutes, ...botRoutes, ...interactionRoutes],
  secrets: botSecrets,
  auditActions: botActions,
  exportLines: [botField],
  create(given, { hooks }: BotsFeatureOptions) {
    const hookClient = hooks?.caller ?? noHookClient;
    const botCreators = new BotCreators(given);
    const parts = { ...given, hookClient, botCreators };
    const bots = new Bots({
      ...parts,
      log: new BotAuditLog(parts),
      botMembers: new BotMembers(parts),
      botProfiles: new BotProfiles(parts),
      sharing: new BotSharing(parts),
    });
    const botUse = new BotUse(parts.context);
    const botReads = new BotReads(parts);
    const botGuard = new BotGuard(parts, botReads);
    const commands = new SlashCommands(parts);
    const eventLosses = new EventLosses({ ...parts, commands });
    const timers = interactionTimers(parts, async (botId, lost) => eventLosses.reportExpired(botId, lost));
    const ephemeral = new EphemeralReplies(parts, timers);
    const presses = new ButtonPresses(parts, timers, ephemeral);
    const sender = new HookSender({ ...parts, ephemeral, presses });
    const hookJob = hooks && new HookJob(parts, sender, new BotSweep(parts, timers), hooks.interval);
    return {
      services: {
        bots,
        botAdmin: new BotAdministration(parts),
        botCreators,
        botEvents: new BotEvents({ ...parts, presses, commands, eventLosses }),
        botGuard,
        botReads,
        commands,
        ephemeral,
        escalationHooks: new EscalationHooks(parts),
        eventLosses,
        hookClient,
        presses,
      },
      jobs: [hookJob],
      hooks: {
        accountFile: repliesInAccountFile(ephemeral),
        forgetAccount: async (accountId) => retireBotId(parts.context, accountId),
        onBotRequest: (botId) => botUse.note(botId),
        onConversation: () => botReads.refresh(),
        async requireBotCreator(bot) {
          await botCreators.require(bot);
        },
        withheldRows: async (...block) => ephemeral.writtenSince(...block),
      },
    };
  },
});
