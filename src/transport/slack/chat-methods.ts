import { randomUUID } from 'node:crypto';
import { buttonBytes, buttonsIn } from '../../chat/message-log/buttons.js';
import type { SendRequest } from '../../chat/messages/messages.js';
import { permalink } from '../../model/permalink.js';
import { loadNameOfEmoji } from '../../model/slack/emoji-names.js';
import type { Conversation, Message } from '../../model/types.js';
import { isSet } from './arguments.js';
import { channelId, tsOf } from './ids.js';
import { channelOf, findMessage, messageAt, peerOf, userOf } from './lookup.js';
import { messageJson } from './message-json.js';
import { SlackError, type SlackCall } from './method.js';
import { parsePost, type Post } from './parse-post.js';
import { settle } from './settle.js';
import { showMessages } from './show-messages.js';

/** `known`: what the caller has found out about the request. */
export async function postMessage(
  request: SlackCall,
  known?: { readonly conversation: Conversation; readonly isAlert: boolean },
): Promise<object> {
  const { args, origin } = request;
  const { conversation, isAlert } = known ?? { conversation: await channelOf(request), isAlert: false };
  const post = { ...(await parsePost(request)), id: args.text('client_msg_id'), isAlert };
  const message = await sendPost(request, conversation, post);
  // Nothing is read after the commit: a failure would make the client post again.
  const json = messageJson(message, args.text('thread_ts') || undefined, {
    origin,
    nameOf: await loadNameOfEmoji(),
  });
  return { channel: channelId(conversation.id), ts: tsOf(message), message: json };
}

/** Sends to the thread that the request names, if any. `id`: the same for a repeated request; '' if there is none. */
export async function sendPost(
  request: SlackCall,
  conversation: Conversation,
  post: Post & { readonly id: string; readonly fileIds?: readonly string[]; readonly isAlert?: boolean },
): Promise<Message> {
  const { call, caller, args } = request;
  const { text, buttons, id, fileIds = [] } = post;
  countPost(request, post);
  const [parent, peer] = [await parentOf(request, conversation), peerOf(request, conversation)];
  const send: SendRequest = {
    target: { conversationId: conversation.id },
    ...(peer && { peerId: peer.accountId }),
    text,
    fileIds,
    content: buttons.length > 0 ? { type: 'buttons', buttons } : undefined,
    clientMessageId: id || randomUUID(),
    knownSeq: id === '' ? conversation.headSeq : undefined,
    ...(parent > 0 && { threadSeq: parent, alsoToGroup: isSet(args, 'reply_broadcast') }),
  };
  if (!post.isAlert) await call.chat.botGuard.requireNoLoop(caller, conversation.id, send.clientMessageId);
  return settle(async () => call.chat.messages.send(caller, send));
}

/** As in Slack, a text without blocks removes the buttons, and empty blocks or attachments without a text keep the text. */
export async function updateMessage(request: SlackCall): Promise<object> {
  const { call, caller, args } = request;
  const before = await messageAt(request, 'ts');
  const { conversationId, seq } = before;
  const { text: given, buttons } = await parsePost(request);
  const text = given === '' && (args.has('blocks') || args.has('attachments')) ? before.text : given;
  countPost(request, { text, buttons });
  const content =
    buttons.length + buttonsIn(before.content).length > 0 ? { type: 'buttons' as const, buttons } : undefined;
  const edit = { conversationId, seq, text, content, clientEditId: randomUUID() };
  const [message] = await showMessages(request, [
    await settle(async () => call.chat.changes.edit(caller, edit)),
  ]);
  return { channel: channelId(conversationId), ts: tsOf(before), text: message?.text, message };
}

export async function deleteMessage(request: SlackCall): Promise<object> {
  const { call, caller, args } = request;
  const { conversationId, seq } = await messageAt(request, 'ts');
  await settle(async () =>
    call.chat.messages.delete(caller, { conversationId, seqs: [seq], forEveryone: true }),
  );
  return { channel: channelId(conversationId), ts: args.text('ts') };
}

export async function postEphemeral(request: SlackCall): Promise<object> {
  const { call, caller, args } = request;
  const conversation = await channelOf(request);
  const reply = {
    ...(await parsePost(request)),
    conversationId: conversation.id,
    accountId: (await userOf(request, args.text('user'))).accountId,
    threadSeq: conversation.group ? await parentOf(request, conversation) : 0,
    clientReplyId: args.text('client_msg_id') || randomUUID(),
  };
  countPost(request, reply);
  const { createTime } = await settle(async () => call.chat.ephemeral.post(caller, reply));
  return { message_ts: tsOf({ createTime, seq: 0 }) };
}

export async function getPermalink(request: SlackCall): Promise<object> {
  const message = await messageAt(request, 'message_ts');
  return { channel: channelId(message.conversationId), permalink: permalink(request.origin, message) };
}

/** Counts the bytes; `BotGuard` counts the requests. Throws SENDS_TOO_MANY. */
export function countPost(
  { call, caller }: Pick<SlackCall, 'call' | 'caller'>,
  { text, buttons }: Post,
): void {
  call.limits.text(caller, Buffer.byteLength(text) + buttonBytes(buttons));
}

/** The number of the root of the thread that `thread_ts` names; 0 without it. */
export async function parentOf(request: SlackCall, conversation: Conversation): Promise<number> {
  const ts = request.args.text('thread_ts');
  if (ts === '') return 0;
  const found = await findMessage(request, conversation, ts);
  if (!found) throw new SlackError('thread_not_found');
  return found.threadSeq ?? found.seq;
}
