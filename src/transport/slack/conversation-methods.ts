import { randomUUID } from 'node:crypto';
import type { Kinds } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { botReasons } from '../../features/integrations/bots/reasons.js';
import { isBot } from '../../model/bots.js';
import { addedAtOnce, maxNameLength } from '../../model/limits.js';
import type { Conversation } from '../../model/types.js';
import { isSet, listIn } from './arguments.js';
import { channelId, slackId } from './ids.js';
import { channelName, channelOf, peerOf, userOf } from './lookup.js';
import { SlackError, type SlackCall } from './method.js';
import { nextCursor, pageOf } from './pagination.js';
import { settle } from './settle.js';

const knownTypes = new Set(['public_channel', 'private_channel', 'im', 'mpim']);

export async function listConversations(request: SlackCall): Promise<object> {
  const { call, caller, args } = request;
  const types = args.text('types') === '' ? ['public_channel'] : listIn(args, 'types');
  if (!types.every((type) => knownTypes.has(type))) throw new SlackError('invalid_types');
  const kinds: Kinds = types.includes('im') ? ['direct', 'group'] : ['group'];
  const { items, nextPageToken } = await call.limits.list(caller.accountId, async () =>
    call.chat.conversations.list(caller, { ...pageOf(request), kinds }),
  );
  const wanted = items.filter(
    (one) => types.includes(typeOf(one)) && !(one.group?.readOnly && isSet(args, 'exclude_archived')),
  );
  return { channels: wanted.map((one) => channelJson(request, one)), ...nextCursor(nextPageToken) };
}

export async function conversationInfo(request: SlackCall): Promise<object> {
  return { channel: channelJson(request, await channelOf(request)) };
}

/** Only a group's owner can add a bot, so this succeeds where it is a member already. */
export async function joinConversation(request: SlackCall): Promise<object> {
  return { channel: channelJson(request, await groupOf(request)), warning: 'already_in_channel' };
}

export async function listMembers(request: SlackCall): Promise<object> {
  const { call, caller } = request;
  const { id: conversationId, group, members } = await channelOf(request);
  const wanted = { ...pageOf(request), conversationId, pattern: '', banned: false };
  const { items, nextPageToken } = group
    ? await call.limits.list(caller.accountId, async () => call.chat.groups.listMembers(caller, wanted))
    : { items: members, nextPageToken: '' };
  return { members: items.map(({ accountId }) => slackId('U', accountId)), ...nextCursor(nextPageToken) };
}

export async function openConversation(request: SlackCall): Promise<object> {
  const { caller, args } = request;
  if (args.text('channel') !== '') return conversationInfo(request);
  const [user, ...others] = listIn(args, 'users').filter((id) => id !== slackId('U', caller.accountId));
  if (user === undefined) throw new SlackError('users_list_not_supplied');
  if (others.length > 0) throw new SlackError('too_many_users');
  if (caller.reach !== 'all') throw new ChatError(botReasons.BOT_REACH_DENIED);
  if (isBot((await userOf(request, user)).username)) throw new SlackError('cannot_dm_bot');
  return { channel: channelJson(request, await channelOf(request, user)) };
}

export async function createConversation(request: SlackCall): Promise<object> {
  const { call, caller, args } = request;
  const name = args.text('name');
  if (name === '') throw new SlackError('invalid_name_required');
  if (name.length > maxNameLength) throw new SlackError('invalid_name_maxlength');
  call.limits.addition(caller, 1);
  const join = isSet(args, 'is_private') ? 'invited' : 'open';
  const group = {
    title: name,
    handle: name,
    join,
    history: 'all',
    usernames: [],
    clientGroupId: randomUUID(),
  } as const;
  const created = await settle(async () =>
    call.chat.bots.createGroup(caller, { ...group, preview: join === 'open' }),
  );
  return { channel: channelJson(request, created) };
}

export async function invite(request: SlackCall): Promise<object> {
  const { call, caller, args } = request;
  const { id: conversationId } = await groupOf(request);
  const users = listIn(args, 'users');
  if (users.length === 0) throw new SlackError('no_user');
  if (users.length > addedAtOnce) throw new SlackError('too_many_users');
  call.limits.addition(caller, users.length);
  const usernames: string[] = [];
  for (const user of users) {
    const { accountId, username } = await userOf(request, user);
    if (accountId === caller.accountId) throw new SlackError('cant_invite_self');
    if (isBot(username)) throw new SlackError('cant_invite');
    const named = { conversationId, pattern: username, banned: false, pageSize: 0, pageToken: '' };
    const { items } = await call.chat.groups.listMembers(caller, named);
    if (!items.some((one) => one.accountId === accountId)) usernames.push(username);
  }
  if (usernames.length === 0) throw new SlackError('already_in_channel');
  const group = await settle(async () =>
    call.chat.groups.addMembers(caller, { conversationId, usernames, allHistory: false }),
  );
  return { channel: channelJson(request, group) };
}

export async function setTopic(request: SlackCall): Promise<object> {
  const { call, caller, args } = request;
  const change = { conversationId: (await groupOf(request)).id, topic: args.text('topic') };
  if (!args.has('topic')) throw new SlackError('invalid_arguments');
  return { channel: channelJson(request, await settle(async () => call.chat.groups.update(caller, change))) };
}

async function groupOf(request: SlackCall): Promise<Conversation> {
  const found = await channelOf(request);
  if (!found.group) throw new ChatError('NOT_A_GROUP');
  return found;
}

function typeOf({ group }: Conversation): string {
  if (!group) return 'im';
  return group.join === 'open' ? 'public_channel' : 'private_channel';
}

function channelJson(request: SlackCall, conversation: Conversation): object {
  const { id, group, closed } = conversation;
  const common = {
    id: channelId(id),
    is_channel: group !== undefined,
    is_im: !group,
    is_group: false,
    is_mpim: false,
    is_shared: false,
    is_org_shared: false,
    is_ext_shared: false,
    is_archived: group?.readOnly === true,
    created: Math.floor((group?.createTime ?? 0) / 1_000),
  };
  const peer = peerOf(request, conversation);
  if (!group) return { ...common, user: peer && slackId('U', peer.accountId), is_user_deleted: closed };
  return {
    ...common,
    name: channelName(conversation),
    name_normalized: channelName(conversation),
    is_private: group.join !== 'open',
    is_general: false,
    is_member: true,
    num_members: group.memberCount,
    topic: { value: group.topic, creator: '', last_set: 0 },
    purpose: { value: '', creator: '', last_set: 0 },
  };
}
