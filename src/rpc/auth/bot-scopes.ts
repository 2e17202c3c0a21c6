import type { Caller } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { botScopes, type BotScope } from '../../model/bots.js';
import type { Rules } from '../policy.js';
import type { ServedChat } from '../request-context.js';
import { conversationIds } from './bot-reach.js';

export type BotRules = Pick<Rules, 'bots' | 'uncounted' | 'hears' | 'withoutCreator'> & {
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

/** Limits a bot to what its token's creator may see. Throws BOT_CREATOR_GONE. */
export async function withinCreator(
  { botCreators }: ServedChat,
  bot: Caller,
  { withoutCreator, forNotifiers }: BotRules,
): Promise<Caller> {
  if (withoutCreator === 'open') return bot;
  if (!forNotifiers) return withoutCreator ? botCreators.limit(bot) : botCreators.require(bot);
  const limited = await botCreators.limit(bot);
  return limited.postsOnly ? { ...limited, scope: 'post' } : limited;
}

/** For routes that are `limited` without a creator, and that respond with a message. Throws BOT_CREATOR_GONE. */
export async function requireOwnMessage(
  { changes }: ServedChat,
  caller: Caller,
  { conversationId, seq }: { readonly conversationId: string; readonly seq: number },
): Promise<void> {
  if (!caller.postsOnly) return;
  const [message] = await changes.get(caller, { conversationId, seqs: [seq] });
  if (message?.senderId !== caller.accountId) throw new ChatError('BOT_CREATOR_GONE');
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
