// chat.postMessage and chat.update are also how monitoring tools report. A token that only posts, or whose alerts page, gets
// what its webhook would do.

import { isShortened } from '../../features/integrations/bots/payloads/fit-text.js';
import { PayloadError } from '../../features/integrations/bots/payloads/payload.js';
import type { Inspection, WebhookRequest } from '../../features/integrations/webhooks/webhooks.js';
import { isGroupId } from '../../chat/context/ids.js';
import { afterCommit } from '../../chat/errors/after-commit.js';
import { maxPageSize } from '../../chat/pagination/pagination.js';
import { controlsIn } from '../../model/slack/controls.js';
import type { Message } from '../../model/types.js';
import { parentOf, postMessage, updateMessage } from './chat-methods.js';
import { channelId, idOf, slackId, tsOf } from './ids.js';
import { channelOf, messageAt } from './lookup.js';
import { messageJson } from './message-json.js';
import { SlackError, type SlackCall } from './method.js';
import { parsePost } from './parse-post.js';
import { isRetrying } from '../../rpc/http/retrying-senders.js';
import { Warnings } from './warnings.js';

export async function postOrAlert(request: SlackCall): Promise<object> {
  const { call, caller, args } = request;
  const conversation = await channelOf(request);
  const post = await webhookRequestOf(request);
  const inspected = await call.chat.webhooks.inspect(caller, post);
  const { isAlert, mayPage } = inspected;
  // A webhook's message can't have buttons.
  const fitsWebhook = async () =>
    isAlert || (await parsePost({ ...request, warnings: new Warnings() })).buttons.length === 0;
  if (caller.scope !== 'post' && !(mayPage && conversation.group && (await fitsWebhook()))) {
    await call.chat.botGuard.countPost(caller);
    return postMessage(request, { conversation, isAlert });
  }
  const more = {
    conversationId: conversation.id,
    thread: await parentOf(request, conversation),
    requestId: args.text('client_msg_id'),
  };
  const seq = await call.chat.webhooks.post(caller, { ...post, ...more }, inspected).catch(inSlackForm);
  const [message] = await afterCommit(async () =>
    call.chat.changes.get(caller, { conversationId: conversation.id, seqs: [seq] }),
  );
  if (!message) throw new SlackError('message_not_found');
  return responseFor(request, message, inspected);
}

export async function updateOrAlert(request: SlackCall): Promise<object> {
  const { call, caller } = request;
  const { webhooks, botGuard } = call.chat;
  const message = await messageAt(request, 'ts');
  const post = await webhookRequestOf(request);
  const inspected = await webhooks.inspect(caller, post);
  const { isTracked, mayPage } = inspected;
  const isOwn = message.senderId === caller.accountId && isGroupId(message.conversationId);
  if (isTracked && isOwn && (mayPage || caller.scope === 'post'))
    await webhooks
      .post(caller, { ...post, conversationId: message.conversationId }, inspected)
      .catch(inSlackForm);
  else if (caller.scope === 'post') await webhooks.edit(caller, message.seq, post.payload).catch(inSlackForm);
  else {
    await botGuard.countPost(caller);
    return updateMessage(request);
  }
  return responseFor(request, message, inspected);
}

async function webhookRequestOf({ call, args, isAbandoned }: SlackCall): Promise<WebhookRequest> {
  const markdown = args.text('markdown_text');
  const body = markdown === '' ? args.toJSON() : { blocks: [{ type: 'markdown', text: markdown }] };
  // The adapters of monitoring tools need to know that a post is a reply. The thread's number is passed beside the payload.
  const thread = args.text('thread_ts') === '' ? null : '0';
  // A post names its channel and an update gives the id, but both must find the same alert.
  let json = JSON.stringify({ ...body, token: null, channel: null, thread_ts: thread });
  // A webhook knows people by name.
  const ids = [...new Set(json.match(/(?<=<@)U[\dA-F]{32}(?=[>|])/g))].flatMap((id) => idOf('U', id) ?? []);
  const people = ids.length > 0 ? await call.chat.profiles.get(ids.slice(0, maxPageSize)) : [];
  for (const { accountId, username, deleted } of people)
    if (!deleted) json = json.replaceAll(`<@${slackId('U', accountId)}`, `<@${username}`);
  const { userAgent } = call;
  return { payload: JSON.parse(json), userAgent, retries: isRetrying(userAgent), isAbandoned };
}

/** Repeats the request's own text, and nothing that others have added to the message. */
function responseFor({ args, warnings }: SlackCall, message: Message, { post }: Inspection): object {
  if (controlsIn(args, () => undefined).some(({ isLink }) => !isLink)) warnings.add('buttons_unsupported');
  if (isShortened(post?.text ?? '')) warnings.add('message_truncated');
  const { type, team, user, ts, bot_id, app_id } = messageJson(message);
  const text = args.text('text');
  const thread = args.has('thread_ts') && { thread_ts: args.text('thread_ts') };
  return {
    channel: channelId(message.conversationId),
    ts: tsOf(message),
    text,
    message: { type, team, user, ts, bot_id, app_id, text, ...thread },
  };
}

function inSlackForm(cause: unknown): never {
  if (!(cause instanceof PayloadError)) throw cause;
  throw new SlackError(cause.word === 'invalid_payload' ? 'invalid_arguments' : 'no_text', { cause });
}
