import { table } from '../markdown.js';
import { importSource } from '../source.js';

const hour = 3_600_000;

/**
 * By module: a description, the exported constant or a field of it, and what to divide it by.
 * @type {Record<string, [description: string, constant: string, unit?: number][]>}
 */
const limits = {
  'src/model/limits.ts': [
    ['Characters in the workspace name', 'maxServiceName'],
    ['Default channels, or channels in a workspace invitation', 'maxSelectedGroups'],
    ['Characters in a username or handle', 'maxNameLength'],
    ['Characters in a display name', 'maxDisplayName'],
    ['Characters in a channel or thread title', 'maxTitle'],
    ['Members per channel', 'maxMembers'],
    ['Highest unread count shown for a channel or thread', 'maxUnreadCount'],
    ['Recent replies shown per thread in a thread list', 'maxLatestReplies'],
    ['KiB of text in a message', 'maxTextBytes', 1_024],
    ['Hours to edit a message after sending it', 'editableFor', hour],
  ],
  'src/chat/commits/messages/log-commit-builder.ts': [
    ['Edits per message, except for bots', 'maxEdits'],
    ['Pinned messages per conversation', 'maxPins'],
  ],
  'src/chat/commits/messages/reaction-change.ts': [['Different reactions per message', 'maxEmojis']],
  'src/chat/keywords/keyword-store.ts': [
    ['Keywords per person', 'maxKeywords'],
    ['Characters in a keyword', 'maxKeywordLength'],
  ],
  'src/model/teams.ts': [
    ['Teams per workspace', 'maxTeams'],
    ['Members per team', 'maxTeamMembers'],
    ['People mentioned through teams in one message', 'maxTeamMentions'],
    ['People who start following a thread because one message mentions them', 'maxMentionRows'],
  ],
  'src/model/content/on-call.ts': [
    ['On-call schedules per workspace', 'scheduleLimits.maxSchedules'],
    [
      "Schedule names that someone who isn't an admin can use, including deleted ones",
      'scheduleLimits.maxNamesPerCreator',
    ],
    ['Layers per schedule', 'scheduleLimits.maxLayers'],
    ['People per layer', 'scheduleLimits.maxTurns'],
    ['Restrictions per layer', 'scheduleLimits.maxWindows'],
    ['Owners per schedule', 'scheduleLimits.maxOwners'],
    ['Current and future overrides per schedule', 'scheduleLimits.maxOverrides'],
    ["People per schedule, with its teams' members", 'scheduleLimits.maxPeople'],
    [
      "A schedule's handoffs and restrictions' edges per week, times the people on call at once",
      'scheduleLimits.maxWeeklyLoad',
    ],
    ["Days for which a schedule's past is kept", 'scheduleLimits.historyDays'],
    ['Past settings per schedule, and ended overrides', 'scheduleLimits.maxPastEntries'],
  ],
  'src/features/messaging/stickers/sticker-store.ts': [['Stickers per person', 'maxStickers']],
  'src/model/folder.ts': [
    ['Folders per person', 'maxFolders'],
    ['Conversations in all your folders combined', 'maxFolderEntries'],
    ['Characters in a folder name', 'maxFolderName'],
  ],
  'src/model/custom-emoji.ts': [['Custom emoji per workspace', 'maxCustomEmoji']],
  'src/model/reminder.ts': [
    ['Reminders per person', 'maxReminders'],
    ['Characters in a reminder', 'maxReminderText'],
  ],
  'src/model/notice.ts': [['Notices per person', 'maxNotices']],
  'src/model/incidents/incident.ts': [
    ['Changes, updates and added messages in an incident', 'incidentLimits.entries'],
    ['Alerts attached to an incident', 'incidentLimits.alerts'],
  ],
  'src/model/content/urgent.ts': [
    ['Recipients of an urgent message, or of one escalation step', 'urgentLimits.maxRecipients'],
    ['Recipients of an urgent message across all escalation steps', 'urgentLimits.maxTotalRecipients'],
    ['Steps in an escalation policy', 'urgentLimits.maxSteps'],
    ['Times that an escalation policy repeats its steps', 'urgentLimits.maxPolicyRepeats'],
    ['Shared escalation policies', 'urgentLimits.maxSharedPolicies'],
    ['Times that an urgent message repeats', 'urgentLimits.maxRepeats'],
    ['Times that an acknowledged alert pages again', 'urgentLimits.maxPagesAgain'],
    ['Snoozes, escalations and hand-overs of one alert', 'urgentLimits.maxActions'],
    ['Open urgent messages per conversation', 'urgentLimits.maxOpen'],
    ['Urgent messages that a person can send per hour', 'urgentLimits.sendsPerHour'],
    ['Urgent messages that a bot can send per hour', 'urgentLimits.botSendsPerHour'],
  ],
  'src/model/bots.ts': [
    ['Alerts from one bot that page separately within ten minutes', 'stormLimits.ownPages.most'],
    ['Posts in one burst, per bot token and node', 'botLimits.posts.burst'],
    ['Posts per minute after a burst, per bot token and node', 'botLimits.posts.perMinute'],
  ],
  'src/model/drill.ts': [
    ['Stored drill reports', 'drillLimits.kept'],
    ['People and teams that you can select for a drill', 'drillLimits.names'],
    ['Minutes that a drill rings', 'drillLimits.ringPeriod', 60_000],
    ['Hours to acknowledge a drill', 'drillLimits.answerPeriod', hour],
  ],
  'src/model/content/monitors.ts': [
    ['Heartbeat monitors per channel', 'heartbeatLimits.perChannel'],
    ['Heartbeat monitors per workspace', 'heartbeatLimits.perWorkspace'],
    ['Current and upcoming maintenance windows per channel', 'windowLimits.perChannel'],
    ['Days that a maintenance window can last', 'windowLimits.maxSeconds', 86_400],
  ],
  'src/model/break-glass.ts': [
    ['People with emergency access', 'breakGlassLimits.people'],
    ['Hours that an emergency session lasts', 'breakGlassLimits.sessionLifetime', hour],
  ],
  'src/model/file-name.ts': [['Files per message', 'maxFiles']],
  'src/features/messaging/saved-messages/saved-store.ts': [['Saved messages per person', 'maxSaved']],
  'src/model/content/interactions.ts': [
    ['Buttons per message', 'interactionLimits.maxButtons'],
    ['Button clicks waiting for one bot', 'interactionLimits.maxPresses'],
    ['Private bot replies stored per person', 'interactionLimits.maxReplies'],
    ['Hours that button clicks and private bot replies are stored', 'interactionLimits.lifetime', hour],
    ['Suggested commands per bot', 'interactionLimits.maxCommands'],
  ],
  'src/transport/slack/arguments.ts': [["JSON values in a request to Slack's API", 'maxJsonValues']],
  'src/features/integrations/bots/event-queue/event-queue.ts': [
    ['Unconfirmed Socket Mode events per token', 'maxUnconfirmed'],
  ],
  'src/features/integrations/bots/event-queue/read-event.ts': [
    ['Minutes that a slash command waits for a Socket Mode bot', 'commandLifetime', 60_000],
  ],
  'src/features/integrations/bots/event-queue/held-events.ts': [
    ['Seconds to confirm an event in Socket Mode', 'confirmTimeout', 1_000],
  ],
  'src/features/integrations/bots/event-queue/bot-events.ts': [
    ['Seconds that a Socket Mode URL is valid', 'ticketLifetimes.bot-connection', 1_000],
    ['Minutes that a `response_url` is valid', 'ticketLifetimes.bot-response', 60_000],
  ],
  'src/model/content/invitees.ts': [['People in one list of email invitations', 'invitationLimits.people']],
  'src/model/scheduled.ts': [
    ['Scheduled messages per person', 'maxScheduled'],
    ['Days ahead that you can schedule a message', 'maxScheduleDelay', 24 * hour],
  ],
  'src/features/integrations/bots/accounts/bot-accounts.ts': [
    ['Bots per channel, including removed bots', 'maxBots'],
  ],
  'src/features/integrations/bots/bots.ts': [
    ['Tokens per bot', 'maxTokens'],
    ['Outgoing webhooks and slash commands per channel', 'maxHooks'],
  ],
};

export async function render() {
  const rows = [];
  for (const [path, entries] of Object.entries(limits)) {
    const constants = await importSource(path);
    for (const [description, name, unit = 1] of entries) {
      /** @type {any} */
      let value = constants;
      for (const field of name.split('.')) value = value[field];
      if (typeof value !== 'number') throw new Error(`${path} exports no number ${name}`);
      rows.push([description, (value / unit).toLocaleString('en')]);
    }
  }
  return table(['Limit', 'Maximum'], rows);
}
