import type { Chat } from '../../chat/chat.js';
import type { Caller } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { BotScope } from '../../model/bots.js';
import { conversationIds } from './bot-reach.js';

// What the tokens of bots may call. A method that is not listed here is refused, so a new one is closed to bots at first.

/** They change nothing that others see, and are not counted. */
const reading = [
  ...[
    'ListConversations',
    'GetConversation',
    'ListMembers',
    'ListBots',
    'GetStatus',
    'GetAccount',
    'GetProfiles',
  ],
  ...['Subscribe', 'ListMessages', 'ListUnread', 'GetMessages', 'SearchMessages', 'ListChanges', 'MarkRead'],
  ...['ListVersions', 'ListReactions', 'ListVoters', 'ListReaders', 'ListPinned', 'GetPresence'],
  ...['GetFile', 'Download', 'CreateFileLink', 'ListFiles'],
  ...['ListAnswers', 'ListThreads', 'GetThreads', 'MarkThreadRead', 'FollowThread'],
  ...['GetUrgent', 'ListUrgentTimeline', 'GetEscalationPolicy'],
  ...['ListPresses', 'ListCommands'],
];
/** Parts of a change that is counted elsewhere. */
const accompanying = ['Upload', 'SignalTyping', 'SignalPresence', 'ConfirmPresses'];
const writing = [
  ...['SendMessage', 'EditMessage', 'DeleteMessages', 'React', 'PinMessage', 'ReportMessage'],
  ...['CreateFile', 'DeleteFile'],
  ...['Vote', 'ClosePoll', 'CancelUrgent'],
  ...['MoveMessage', 'SetThreadTitle'],
  ...['PostEphemeral', 'ReplaceEphemeral', 'DismissEphemeral', 'SetCommands'],
];
const managing = [
  ...['CreateGroup', 'UpdateGroup', 'AddMembers', 'RemoveMember', 'ListReports', 'DismissReport'],
  ...['CreateInvitation', 'ListInvitations', 'RevokeInvitation'],
];

export const methodsOfScopes: Readonly<Record<BotScope, ReadonlySet<string>>> = {
  post: new Set(),
  read: new Set(reading),
  write: new Set([...reading, ...accompanying, ...writing]),
  manage: new Set([...reading, ...accompanying, ...writing, ...managing]),
};
const counted = new Set([...writing, ...managing]);

/** A notifier's posts have a limit of their own (`BotGuard.countPost`). */
const posting = new Set(['SendMessage', 'EditMessage']);
/** They return messages that a bot could answer. Subscriptions are noted where they begin. */
const hearing = new Set([
  ...['ListMessages', 'ListUnread', 'GetMessages', 'SearchMessages', 'ListChanges'],
  ...['ListAnswers', 'ListThreads', 'GetThreads', 'ListPinned'],
]);

/**
 * Does nothing for people. `forNotifiers`: see SlackMethod. Throws BOT_SCOPE_DENIED or BOT_TOO_FAST.
 */
export function requireScope(
  { botGuard }: Pick<Chat, 'botGuard'>,
  caller: Caller,
  method: string,
  forNotifiers = false,
): void {
  if (caller.scope === undefined) return;
  const scope = forNotifiers && caller.scope === 'post' ? 'write' : caller.scope;
  if (!methodsOfScopes[scope].has(method)) throw new ChatError('BOT_SCOPE_DENIED');
  if (counted.has(method) && !(forNotifiers && posting.has(method))) botGuard.count(caller);
}

/** Tells the loop guard, in the background, which groups a bot's request reads. */
export function noteReads(
  { botReads }: Pick<Chat, 'botReads'>,
  caller: Caller,
  method: string,
  request: object,
): void {
  if (caller.scope === undefined || !hearing.has(method)) return;
  const [conversationId] = conversationIds(request);
  void botReads.note(caller, conversationId);
}
