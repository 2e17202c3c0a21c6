import type { Core } from '../../../chat/chat-host.js';
import type { Caller } from '../../../chat/context/types.js';
import { isRefusal } from '../../../chat/errors/chat-error.js';
import { refusal } from '../../../chat/membership/group-permissions.js';
import type { Store } from '../../../storage/kv/store.js';
import { botCaller } from '../../integrations/bots/accounts/bot-caller.js';
import { groupBots } from '../../integrations/bots/accounts/group-bots.js';
import type { Channel } from './channel-rights.js';
import { announcementText } from './monitor-texts.js';

/** `id` is the same for each retry. `text` starts with a verb. `botId`: the bot that the announcement is about, if any. */
type Announcement = { readonly id: string; readonly text: string; readonly botId: string };

/** Tells a channel what the caller has done. If the caller can't post there, one of the channel's bots does. */
export async function announce(
  { context, messages }: Pick<Core, 'context' | 'messages'>,
  caller: Caller,
  { access, group }: Channel,
  { id, text, botId }: Announcement,
): Promise<void> {
  const canPost = !caller.silenced && !refusal(access.member, 'post', group);
  const sender = canPost ? caller : ((await botIn(context.store, access.id, botId)) ?? caller);
  // A retry looks for its announcement among the latest messages only, because older ones may be out of reach.
  const knownSeq = Math.max(0, access.head.seq - 100);
  try {
    await messages.send(sender, {
      target: { conversationId: access.id },
      text: announcementText(text, sender === caller ? undefined : access.member.username),
      clientMessageId: id,
      knownSeq,
    });
  } catch (error) {
    // An earlier try has announced it with a slightly different time.
    if (!isRefusal(error, 'CLIENT_MESSAGE_ID_REUSED')) throw error;
  }
}

/** The first bot that can post, beginning with the preferred one. */
async function botIn(store: Store, groupId: string, preferredId: string): Promise<Caller | undefined> {
  const ids = (await groupBots(store, groupId)).map(({ accountId }) => accountId);
  for (const id of ids.includes(preferredId) ? [preferredId, ...ids] : ids) {
    const bot = await botCaller(store, id);
    if (bot && !bot.silenced) return bot;
  }
  return undefined;
}
