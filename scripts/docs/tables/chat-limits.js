import { table } from '../markdown.js';
import { importSource } from '../source.js';

const hour = 3_600_000;

/**
 * By module: a description, the exported constant or a field of it, and what to divide it by.
 * @type {Record<string, [description: string, constant: string, unit?: number][]>}
 */
const limits = {
  'src/model/limits.ts': [
    ['Characters in the name of the service', 'maxServiceName'],
    ['Default groups, or groups in an invitation to the service', 'maxSelectedGroups'],
    ['Characters in a username or handle', 'maxNameLength'],
    ['Characters in a display name', 'maxDisplayName'],
    ['Characters in a group or thread title', 'maxTitle'],
    ['Members of a group', 'maxMembers'],
    ['Unread counts in groups and threads', 'maxUnreadCount'],
    ['Latest replies of each thread in a list', 'maxLatestReplies'],
    ['KiB of text in a message', 'maxTextBytes', 1_024],
    ['Hours in which a message can be edited', 'editableFor', hour],
  ],
  'src/chat/commits/messages/log-commit-builder.ts': [
    ['Edits of a message', 'maxEdits'],
    ['Pinned messages in a conversation', 'maxPins'],
  ],
  'src/chat/commits/messages/reaction-change.ts': [['Different reactions to a message', 'maxEmojis']],
  'src/chat/keywords/keyword-store.ts': [
    ['Keywords of a person', 'maxKeywords'],
    ['Characters of a keyword', 'maxKeywordLength'],
  ],
  'src/model/teams.ts': [
    ['Teams', 'maxTeams'],
    ['Members of a team', 'maxTeamMembers'],
    ['Members of teams whom a message mentions', 'maxTeamMentions'],
    ['People whom a message makes follow a thread', 'maxMentionRows'],
  ],
  'src/features/stickers/sticker-store.ts': [['Own stickers', 'maxStickers']],
  'src/model/folder.ts': [
    ['Own folders', 'maxFolders'],
    ['Conversations in all folders', 'maxFolderEntries'],
    ['Characters in the name of a folder', 'maxFolderName'],
  ],
  'src/model/custom-emoji.ts': [['Custom emoji of the service', 'maxCustomEmoji']],
  'src/model/reminder.ts': [['Reminders of a person', 'maxReminders']],
  'src/model/notice.ts': [['Notices of a person', 'maxNotices']],
  'src/model/content/urgent.ts': [
    ['People whom an urgent message or one step addresses', 'urgentLimits.maxRecipients'],
    ['People whom it addresses with all steps', 'urgentLimits.maxTotalRecipients'],
    ['Steps of an escalation', 'urgentLimits.maxSteps'],
    ['Repeats of an urgent message', 'urgentLimits.maxRepeats'],
    ['Open urgent messages in a conversation', 'urgentLimits.maxOpen'],
    ['Urgent messages of a person in an hour', 'urgentLimits.sendsPerHour'],
    ['Urgent messages of a bot in an hour', 'urgentLimits.botSendsPerHour'],
  ],
  'src/model/bots.ts': [
    ['Alerts of a bot in ten minutes that get their own page', 'stormLimits.ownPages.most'],
    ['Posts of a bot token at once, on each node', 'botLimits.posts.burst'],
    ['Posts of a bot token in a minute after that', 'botLimits.posts.perMinute'],
  ],
  'src/model/drill.ts': [
    ['Kept reports of drills', 'drillLimits.kept'],
    ['Named people and teams of a drill', 'drillLimits.names'],
    ['Minutes for which a drill rings', 'drillLimits.ringPeriod', 60_000],
    ['Hours to answer a drill', 'drillLimits.answerPeriod', hour],
  ],
  'src/model/break-glass.ts': [
    ['People with break-glass access', 'breakGlassLimits.people'],
    ['Hours of a break-glass session', 'breakGlassLimits.sessionLifetime', hour],
  ],
  'src/model/file-name.ts': [['Files in a message', 'maxFiles']],
  'src/features/saved-messages/saved-store.ts': [['Saved messages', 'maxSaved']],
  'src/model/content/interactions.ts': [
    ['Buttons of a message', 'interactionLimits.maxButtons'],
    ['Presses that wait for a bot', 'interactionLimits.maxPresses'],
    ['Ephemeral replies kept for a person', 'interactionLimits.maxReplies'],
    ['Hours for which presses and ephemeral replies are kept', 'interactionLimits.lifetime', hour],
    ['Suggested commands of a bot', 'interactionLimits.maxCommands'],
  ],
  'src/server/slack/arguments.ts': [["JSON values in a request to Slack's API", 'maxJsonValues']],
  'src/features/bots/event-queue/event-queue.ts': [
    ['Unconfirmed events of a token in Socket Mode', 'maxUnconfirmed'],
  ],
  'src/features/bots/event-queue/read-event.ts': [
    ['Minutes that a command waits for Socket Mode', 'commandLifetime', 60_000],
  ],
  'src/features/bots/event-queue/held-events.ts': [
    ['Seconds to confirm an event in Socket Mode', 'confirmTimeout', 1_000],
  ],
  'src/features/bots/event-queue/bot-events.ts': [
    ['Seconds to connect to an address of Socket Mode', 'ticketLifetimes.bot-connection', 1_000],
    ['Minutes for which a `response_url` works', 'ticketLifetimes.bot-response', 60_000],
  ],
  'src/model/scheduled.ts': [
    ['Scheduled messages', 'maxScheduled'],
    ['Days that a message can be scheduled ahead', 'maxScheduleDelay', 24 * hour],
  ],
  'src/features/bots/accounts/bot-accounts.ts': [['Bots in a group, including removed ones', 'maxBots']],
  'src/features/bots/bots.ts': [
    ['Tokens of a bot', 'maxTokens'],
    ['Outgoing hooks and slash commands in a group', 'maxHooks'],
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
  return table(['What', 'Maximum'], rows);
}
