import { randomUUID } from 'node:crypto';
import type { Message } from '../../model/types.js';
import { channelId, conversationIdOf, seqsOf, slackId, teamId, tsOf } from './ids.js';
import { messageJson } from './message-json.js';
import { SlackError } from './method.js';
import type { SlackCall, SlackMethod } from './method.js';
import { parsePost } from './parse-post.js';

export const slackMethods = new Map<string, SlackMethod>([
  ['auth.test', { rpc: 'GetAccount', handle: testAuth }],
  ['chat.postMessage', { rpc: 'SendMessage', handle: postMessage }],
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
  const conversationId = conversationIdOf(args.text('channel'));
  if (conversationId === undefined) throw new SlackError('channel_not_found');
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
