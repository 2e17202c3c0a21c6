// Finds what Slack's ids and names stand for. A conversation that the token does not reach is like one that does not exist.

import { directConversationId, isGroupId } from '../../chat/context/ids.js';
import { reaches } from '../../chat/context/reach.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { isBot } from '../../model/bots.js';
import type { Conversation, Member, Message, Profile } from '../../model/types.js';
import { errorName } from './error-names.js';
import { conversationIdOf, idOf, seqsOf, tsOf } from './ids.js';
import { SlackError, type SlackCall } from './method.js';
import { itemsOf } from './pagination.js';

type Asker = Pick<SlackCall, 'call' | 'caller'>;

/** `channel`: an id, a name with or without `#`, or a user's id. A token that only posts has one channel, as its webhook has. */
export async function channelOf(
  request: SlackCall,
  channel: string = request.args.text('channel'),
): Promise<Conversation> {
  const { call, caller } = request;
  if (caller.scope === 'post')
    return call.chat.conversations.get(caller, { conversationId: caller.homeId ?? '' });
  const userId = idOf('U', channel);
  const id =
    userId === undefined ? conversationIdOf(channel) : directConversationId(caller.accountId, userId);
  const found =
    id === undefined
      ? await groupNamed(request, channel.replace(/^#/, '').toLowerCase())
      : ((await findConversation(request, id)) ?? (await unopenedDirect(request, id)));
  if (!found) throw new SlackError('channel_not_found');
  return found;
}

export async function findConversation(
  { call, caller }: Asker,
  conversationId: string,
): Promise<Conversation | undefined> {
  try {
    return await call.chat.conversations.get(caller, { conversationId });
  } catch (error) {
    if (error instanceof ChatError && errorName(error) === 'channel_not_found') return undefined;
    throw error;
  }
}

/** The handle, or else the title in the form of Slack's names. */
export function channelName({ group, title }: Conversation): string {
  return (group && group.handle !== '' ? group.handle : title.replace(/\s+/g, '-')).toLowerCase();
}

/** The other person of a direct conversation. */
export function peerOf({ caller }: Asker, { group, members }: Conversation): Member | undefined {
  return group ? undefined : members.find(({ accountId }) => accountId !== caller.accountId);
}

/** The members of the conversations within the token's reach, once for each conversation. */
export async function* contactsOf({ call: { chat }, caller }: Asker): AsyncGenerator<Member> {
  const all = itemsOf(async (page) =>
    chat.conversations.list(caller, { ...page, kinds: ['direct', 'group'] }),
  );
  for await (const { id: conversationId, group, members } of all) {
    yield* group
      ? itemsOf(async (page) =>
          chat.groups.listMembers(caller, { ...page, conversationId, pattern: '', banned: false }),
        )
      : members;
  }
}

export async function userOf({ call }: Asker, user: string): Promise<Profile> {
  const id = idOf('U', user);
  const [profile] = id === undefined ? [] : await call.chat.profiles.get([id]);
  if (!profile || profile.deleted) throw new SlackError('user_not_found');
  return profile;
}

/** Also finds a deleted message. */
export async function findMessage(
  { call, caller }: Asker,
  { id, headSeq }: Conversation,
  ts: string,
): Promise<Message | undefined> {
  const seqs = seqsOf(ts, headSeq);
  const all = seqs.length > 0 ? await call.chat.changes.get(caller, { conversationId: id, seqs }) : [];
  return all.find((one) => tsOf(one) === ts);
}

/** The message that `channel` and another field name. A token that only posts finds only the bot's own. */
export async function messageAt(request: SlackCall, field: string): Promise<Message> {
  const found = await findMessage(request, await channelOf(request), request.args.text(field));
  const { scope, accountId } = request.caller;
  if (!found || found.deleted || (scope === 'post' && found.senderId !== accountId))
    throw new SlackError('message_not_found');
  return found;
}

/** Titles are not unique, and a group that adds the bot must not draw the posts that are meant for another one. */
async function groupNamed({ call, caller }: Asker, name: string): Promise<Conversation | undefined> {
  if (name === '') return undefined;
  const found: Conversation[] = [];
  for await (const one of itemsOf(async (page) =>
    call.chat.conversations.list(caller, { ...page, kinds: ['group'] }),
  ))
    if (channelName(one) === name) found.push(one);
  return found.length === 1 ? found[0] : found.find(({ id }) => id === caller.homeId);
}

/** Nothing is stored before the first message, and the id is a hash, so this tries the people to whom the bot can write. */
async function unopenedDirect(request: Asker, id: string): Promise<Conversation | undefined> {
  const { call, caller } = request;
  if (isGroupId(id) || !reaches(caller, id)) return undefined;
  return call.limits.list(caller.accountId, async () => {
    for await (const { accountId, username } of contactsOf(request)) {
      if (!isBot(username) && directConversationId(caller.accountId, accountId) === id)
        return call.chat.conversations.get(caller, { username }, { unopened: true });
    }
    return undefined;
  });
}
