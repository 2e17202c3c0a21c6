import { reaches } from '../../chat/context/reach.js';
import { randomUUID } from 'node:crypto';
import { isBot } from '../../model/bots.js';
import { loadEmojiNames } from '../../model/slack/emoji-names.js';
import type { Message } from '../../model/types.js';
import { channelId, conversationIdOf, idOf, seqsOf, slackId, teamId, tsOf } from './ids.js';
import { messageJson } from './message-json.js';
import { SlackError } from './method.js';
import type { SlackCall, SlackMethod } from './method.js';
import { parsePost } from './parse-post.js';

export const slackMethods = new Map<string, SlackMethod>([
  ['auth.test', { rpc: 'GetAccount', handle: testAuth }],
  ['chat.postMessage', { rpc: 'SendMessage', handle: postMessage }],
  ['chat.update', { rpc: 'EditMessage', handle: update }],
  ['chat.delete', { rpc: 'DeleteMessages', handle: deleteMessage }],
  ['chat.postEphemeral', { rpc: 'PostEphemeral', handle: postEphemeral }],
  ['reactions.add', { rpc: 'React', handle: async (request) => react(request, false) }],
  ['reactions.remove', { rpc: 'React', handle: async (request) => react(request, true) }],
  ['pins.add', { rpc: 'PinMessage', handle: pin }],
  ['users.info', { rpc: 'GetProfiles', handle: userInfo }],
]);

async function testAuth({ call, caller: { accountId } }: SlackCall): Promise<object> {
  const [profile] = await call.chat.profiles.get([accountId]);
  return {
    team_id: teamId,
    user: profile?.username,
    user_id: slackId('U', accountId),
    bot_id: slackId('B', accountId),
  };
}

async function postMessage(request: SlackCall): Promise<object> {
  const { call, caller, args } = request;
  const conversationId = channelOf(request);
  const { text, buttons } = await parsePost(request);
  call.limits.send(caller, Buffer.byteLength(text));
  const root = args.text('thread_ts')
    ? await findMessage(request, conversationId, args.text('thread_ts'))
    : undefined;
  const clientMessageId = args.text('client_msg_id') || randomUUID();
  await call.chat.botGuard.requireNoLoop(caller, conversationId, clientMessageId);
  const content = buttons.length > 0 ? { type: 'buttons' as const, buttons } : undefined;
  const message = await call.chat.messages.send(caller, {
    target: { conversationId },
    text,
    content,
    clientMessageId,
    knownSeq: 0,
    threadSeq: root?.seq ?? 0,
  });
  return {
    channel: channelId(conversationId),
    ts: tsOf(message),
    message: messageJson(message, root && tsOf(root)),
  };
}

async function findMessage(
  { call, caller }: SlackCall,
  conversationId: string,
  ts: string,
): Promise<Message> {
  const seqs = seqsOf(ts, (await call.chat.conversations.get(caller, { conversationId })).headSeq);
  const all = seqs.length > 0 ? await call.chat.changes.get(caller, { conversationId, seqs }) : [];
  const found = all.find((one) => tsOf(one) === ts);
  if (!found) throw new SlackError('message_not_found');
  return found;
}

function channelOf({ args, caller }: SlackCall): string {
  const id = conversationIdOf(args.text('channel'));
  if (id === undefined || !reaches(caller, id)) throw new SlackError('channel_not_found');
  return id;
}

function userOf({ args }: SlackCall): string {
  const id = idOf('U', args.text('user'));
  if (id === undefined) throw new SlackError('user_not_found');
  return id;
}

async function messageAt(request: SlackCall, field: string): Promise<Message> {
  return findMessage(request, channelOf(request), request.args.text(field));
}

async function update(request: SlackCall): Promise<object> {
  const { call, caller, args } = request;
  const { conversationId, seq } = await messageAt(request, 'ts');
  const { text, buttons } = await parsePost(request);
  call.limits.send(caller, Buffer.byteLength(text));
  const content = args.has('blocks') ? { type: 'buttons' as const, buttons } : undefined;
  const message = await call.chat.changes.edit(caller, {
    conversationId,
    seq,
    text,
    content,
    clientEditId: randomUUID(),
  });
  return { channel: channelId(conversationId), ts: tsOf(message), message: messageJson(message) };
}

async function deleteMessage(request: SlackCall): Promise<object> {
  const { conversationId, seq } = await messageAt(request, 'ts');
  await request.call.chat.messages.delete(request.caller, { conversationId, seqs: [seq], forEveryone: true });
  return { channel: channelId(conversationId), ts: request.args.text('ts') };
}

async function postEphemeral(request: SlackCall): Promise<object> {
  const { call, caller, args } = request;
  const root = args.text('thread_ts') ? await messageAt(request, 'thread_ts') : undefined;
  const post = await parsePost(request);
  call.limits.send(caller, Buffer.byteLength(post.text));
  const { createTime } = await call.chat.ephemeral.post(caller, {
    ...post,
    conversationId: channelOf(request),
    accountId: userOf(request),
    threadSeq: root?.seq,
    clientReplyId: randomUUID(),
  });
  return { message_ts: tsOf({ createTime, seq: 0 }) };
}

async function react(request: SlackCall, remove: boolean): Promise<object> {
  const { call, caller, args } = request;
  const { conversationId, seq } = await messageAt(request, 'timestamp');
  const emoji = (await loadEmojiNames())(args.text('name')) ?? `:${args.text('name')}:`;
  call.limits.send(caller, 0);
  await call.chat.changes.react(caller, { conversationId, seq, emoji, remove });
  return {};
}

async function pin(request: SlackCall): Promise<object> {
  const { conversationId, seq } = await messageAt(request, 'timestamp');
  request.call.limits.send(request.caller, 0);
  await request.call.chat.changes.pin(request.caller, { conversationId, seq, remove: false });
  return {};
}

async function userInfo(request: SlackCall): Promise<object> {
  const [one] = await request.call.chat.profiles.get([userOf(request)]);
  if (!one || one.deleted) throw new SlackError('user_not_found');
  const name = one.displayName || one.username;
  return {
    user: {
      id: slackId('U', one.accountId),
      name: one.username,
      real_name: name,
      is_bot: isBot(one.username),
      profile: { display_name: name, real_name: name },
    },
  };
}
