import type { Caller } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { botScopes } from '../../model/bots.js';
import type { BotScope } from '../../model/bots.js';
import type { Rules } from '../policy.js';
import type { ServedChat } from '../request-context.js';
import { conversationIds } from './bot-reach.js';

export type BotRules = Pick<Rules, 'bots' | 'uncounted' | 'hears'> & {
  /** For Slack's API: a token that only posts may call it too, and must be shown nothing but the bot's own messages. */
  readonly forNotifiers?: boolean;
};

/** Each scope includes those before it. A token that only posts may call no route. */
export function allowsScope({ bots, forNotifiers }: BotRules, scope: BotScope): boolean {
  const granted = forNotifiers && scope === 'post' ? 'write' : scope;
  return bots !== undefined && botScopes.indexOf(granted) >= botScopes.indexOf(bots);
}

/** Does nothing for people. Throws BOT_SCOPE_DENIED or BOT_TOO_FAST. */
export function requireScope({ botGuard }: ServedChat, caller: Caller, rules: BotRules): void {
  if (caller.scope === undefined) return;
  if (!allowsScope(rules, caller.scope)) throw new ChatError('BOT_SCOPE_DENIED');
  if (rules.bots !== 'read' && !rules.uncounted) botGuard.count(caller);
}

/** Tells the loop guard, in the background, which groups a bot's request reads. Subscriptions are noted where they begin. */
export function noteReads(
  { botReads }: ServedChat,
  caller: Caller,
  { hears }: BotRules,
  request: unknown,
): void {
  if (caller.scope === undefined || !hears) return;
  const [conversationId] = conversationIds(request);
  void botReads.note(caller, conversationId);
}
