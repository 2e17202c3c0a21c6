import type { SessionStore } from '../../chat/auth/sessions/session-store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import type { Conversations } from '../../chat/conversations/conversations.js';
import type { GroupMembers } from '../../chat/groups/group-members.js';
import type { Accesses } from '../../chat/membership/access.js';
import type { MessageChanges } from '../../chat/messages/message-changes.js';
import type { Messages } from '../../chat/messages/messages.js';
import type { Usernames } from '../../chat/people/usernames.js';
import type { ServiceStore } from '../../chat/service/service-store.js';
import type { UnfinishedTasks } from '../../chat/tasks/unfinished-tasks.js';
import type { Threads } from '../../chat/threads/threads.js';
import type { UrgentMessages } from '../../chat/urgent/urgent-messages.js';
import type { ConversationWriters } from '../../chat/writer/conversation-writers.js';
import { BotAuditLog } from './accounts/bot-audit-log.js';
import { BotGuard } from './accounts/bot-guard.js';
import { BotMembers } from './accounts/bot-members.js';
import { BotProfiles } from './accounts/bot-profile.js';
import type { BotProfileDependencies } from './accounts/bot-profile.js';
import { BotReads } from './accounts/bot-reads.js';
import { BotSharing } from './accounts/bot-sharing.js';
import type { SharingDependencies } from './accounts/bot-sharing.js';
import type { Bots } from './accounts/bots.js';
import { BotAdministration } from './bot-administration.js';
import { BotStore } from './bot-store.js';
import { BotEvents } from './event-queue/bot-events.js';
import { Webhooks } from './incoming-webhooks/webhooks.js';
import { ButtonPresses } from './interactions/button-presses.js';
import { EphemeralReplies } from './interactions/ephemeral-replies.js';
import { SlashCommands } from './interactions/slash-commands.js';
import type { InteractionDependencies } from './interactions/interaction-access.js';
import { BotSweep } from './outgoing-hooks/bot-sweep.js';
import { EscalationHooks } from './outgoing-hooks/escalation-hooks.js';
import { noHookClient } from './outgoing-hooks/hook-client.js';
import type { HookClient } from './outgoing-hooks/hook-client.js';
import { HookJob } from './outgoing-hooks/hook-job.js';
import { HookSender } from './outgoing-hooks/hook-sender.js';

/** `interval`: milliseconds between checks which hooks are due. Default: 250. */
export type HookOptions = { readonly caller: HookClient; readonly interval?: number };

type BotsDependencies = InteractionDependencies &
  SharingDependencies &
  BotProfileDependencies & {
    readonly context: ChatContext;
    readonly accesses: Accesses;
    readonly conversations: Conversations;
    readonly writers: ConversationWriters;
    readonly usernames: Usernames;
    readonly members: GroupMembers;
    readonly sessions: SessionStore;
    readonly service: ServiceStore;
    readonly messages: Messages;
    readonly changes: MessageChanges;
    readonly threads: Threads;
    readonly urgent: UrgentMessages;
    readonly tasks: UnfinishedTasks;
    readonly isMyTurn: () => boolean;
  };

export type BotsModule = {
  readonly bots: Bots;
  readonly botAdmin: BotAdministration;
  readonly botGuard: BotGuard;
  readonly botReads: BotReads;
  readonly webhooks: Webhooks;
  readonly botEvents: BotEvents;
  readonly presses: ButtonPresses;
  readonly ephemeral: EphemeralReplies;
  readonly commands: SlashCommands;
  readonly escalationHooks: EscalationHooks;
  readonly hookJob: HookJob | undefined;
};

/** Puts together what bots need. Without `hooks`, nothing runs in the background. */
export function createBots(dependencies: BotsDependencies, hooks: HookOptions | undefined): BotsModule {
  const { context, accesses, messages, changes, threads, urgent, isMyTurn } = dependencies;
  const caller = hooks?.caller ?? noHookClient;
  const members = new BotMembers(dependencies.writers, dependencies.usernames, dependencies.members);
  const log = new BotAuditLog(context, dependencies.service);
  const botReads = new BotReads(context, accesses);
  const botGuard = new BotGuard({ ...dependencies, reads: botReads });
  const ephemeral = new EphemeralReplies(dependencies);
  const presses = new ButtonPresses(dependencies, ephemeral);
  const commands = new SlashCommands(dependencies);
  const sender = new HookSender({ ephemeral, presses, context, caller, accesses, messages, changes });
  const sweep = new BotSweep(context, dependencies.tasks);
  return {
    bots: new BotStore(
      context,
      accesses,
      members,
      dependencies.sessions,
      caller,
      log,
      new BotSharing(dependencies),
      new BotProfiles(dependencies),
    ),
    botGuard,
    botReads,
    botAdmin: new BotAdministration(context.store, dependencies.service, dependencies.sessions),
    webhooks: new Webhooks({ context, accesses, messages, changes, threads, urgent, guard: botGuard }),
    presses,
    ephemeral,
    commands,
    botEvents: new BotEvents({ ...dependencies, presses, commands }),
    escalationHooks: new EscalationHooks({ context, caller, changes }),
    hookJob: hooks && new HookJob({ context, sender, sweep, isMyTurn, interval: hooks.interval }),
  };
}
