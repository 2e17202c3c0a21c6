import type { BotEvent } from '../../../features/integrations/bots/event-queue/read-event.js';
import { replyId } from '../../../features/integrations/bots/interactions/ephemeral-replies.js';
import type { Caller } from '../../../chat/context/types.js';
import { isRefusal } from '../../../chat/errors/chat-error.js';
import { botReasons } from '../../../features/integrations/bots/reasons.js';
import type { Chat } from '../../../features/create-chat.js';
import { requireScope } from '../../../rpc/auth/bot-scopes.js';
import { argumentsOf, isSet } from '../arguments.js';
import { legacyRowOf } from '../button-ids.js';
import { countPost, deleteMessage, postEphemeral, postMessage, updateMessage } from '../chat-methods.js';
import { channelId, slackId, tsOf } from '../ids.js';
import { SlackError, type SlackCall } from '../method.js';
import { parsePost } from '../parse-post.js';

/** Permits answers to one command or press. The "original" of a command is the answer in its confirmation. */
export async function responseTicket(chat: Chat, bot: Caller, event: BotEvent): Promise<string> {
  const { id, type, conversationId, accountId, message, root, press } = event;
  const ts = press && message ? tsOf(message) : '';
  const ephemeralId = press
    ? (press.ephemeralId ?? '')
    : replyId(bot.accountId, { conversationId, accountId, clientReplyId: id });
  return chat.botEvents.issueTicket('bot-response', bot, [
    type,
    conversationId,
    accountId,
    root ? tsOf(root) : '',
    ts,
    ephemeralId,
    press && legacyRowOf(press.button) ? 'legacy' : '',
  ]);
}

/** Acts as the ticket's token. The body cannot choose another conversation, recipient or original, and is parsed only for a valid ticket. */
export async function respond(
  { call, origin, warnings }: Pick<SlackCall, 'call' | 'origin' | 'warnings'>,
  ticket: string,
  parseBody: () => Readonly<Record<string, unknown>>,
): Promise<void> {
  const found = await call.time.apply('read', async () =>
    call.chat.botEvents.readTicket('bot-response', ticket),
  );
  if (!found) throw new SlackError('expired_url');
  const { bot: caller, details } = found;
  call.limits.call(caller.sessionId);
  requireScope(call.chat, caller, { bots: 'write' });
  const body = parseBody();
  const [type, conversationId = '', accountId = '', threadTs, ts = '', id = '', form] = details;
  const fixed = { channel: channelId(conversationId), user: slackId('U', accountId), ts };
  const args = argumentsOf({ thread_ts: threadTs, ...body, ...fixed });
  const request = { call, caller, args, origin, warnings };
  const replaces = args.has('replace_original')
    ? isSet(args, 'replace_original')
    : type === 'press' &&
      (!args.has('response_type') || (form === 'legacy' && args.text('response_type') === 'in_channel'));
  if (isSet(args, 'delete_original')) {
    if (ts === '') await call.chat.ephemeral.dismiss(caller, { id, accountId });
    else await deleteMessage(request);
    if (!hasContent(body)) return;
  } else if (replaces && ts !== '') {
    await updateMessage(request);
    return;
  } else if (replaces && (await replaceReply(request, id, accountId))) return;
  await (args.text('response_type') === 'in_channel' ? postMessage(request) : postEphemeral(request));
}

export function hasContent(body: Readonly<Record<string, unknown>>): boolean {
  return ['text', 'markdown_text', 'blocks', 'attachments'].some((name) => Boolean(body[name]));
}

/** False if there is none. */
async function replaceReply(request: SlackCall, id: string, accountId: string): Promise<boolean> {
  const post = await parsePost(request);
  countPost(request, post);
  try {
    await request.call.chat.ephemeral.replace(request.caller, { ...post, id, accountId });
    return true;
  } catch (error) {
    if (isRefusal(error, botReasons.EPHEMERAL_NOT_FOUND)) return false;
    throw error;
  }
}
