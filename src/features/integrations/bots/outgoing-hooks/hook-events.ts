import { createHash, createHmac } from 'node:crypto';
import type { Message, Time } from '../../../../chat/context/types.js';
import { isImported } from '../../../../chat/tables/imported-id.js';
import { isBot } from '../../../../model/bots.js';
import type { Button, Content } from '../../../../model/content/content.js';
import type { ButtonPress } from '../../../../model/content/interactions.js';
import { commandIn } from '../interactions/slash-commands.js';
import type { HookRecord, HookRow } from '../tables.js';
import type { HookHttpRequest } from './hook-client.js';

// Decides which messages a hook reports, and builds its requests (docs/api/bots.md).

/** What follows the hook's command in a message. Undefined if the message is not this command. */
export function argumentsIn({ command }: HookRecord, message: Message): string | undefined {
  const typed = commandIn(message);
  return typed?.name === command ? typed.text : undefined;
}

/** `isChange`: the message is not new but has changed. */
export function isReported(hook: HookRecord, message: Message, isChange: boolean): boolean {
  if (message.senderId === hook.accountId || (isBot(message.sender) && !hook.withBots)) return false;
  // Imported history is no news, and a later import can change it. No import deletes.
  if (isImported(message)) return isChange && message.deleted;
  if (isChange) return true;
  if (message.deleted) return false;
  if (hook.command !== '') return message.editTime === undefined && argumentsIn(hook, message) !== undefined;
  return hook.events.includes(message.event ? 'group' : 'messages');
}

/**
 * The id of the hook's next event. It is the same for each attempt, on each node, and no other event has it. The time of its
 * message is in it, because numbers are used again after a backup is restored. A change can concern a restored
 * message, so it also needs the `generation` of the history.
 */
export function eventId({ secret, lastNumber }: HookRecord, message?: Message, generation?: number): string {
  const hash = createHash('sha256')
    .update(secret)
    .update(String(message?.createTime ?? 0));
  if (generation !== undefined) hash.update(` ${generation}`);
  return `evt_${hash.digest('hex').slice(0, 16)}_${lastNumber + 1}`;
}

/** The request for the hook's next event. */
export function requestFor(
  { parts: [groupId], record }: HookRow,
  message: Message,
  now: Time,
  generation?: number,
): HookHttpRequest {
  const isChange = (record.queue[0] ?? 0) < 0;
  const id = eventId(record, message, isChange ? generation : undefined);
  const event = {
    type: typeOf(record, message, isChange),
    id,
    number: record.lastNumber + 1,
    conversation_id: groupId,
    ...(record.command !== '' && { command: record.command, text: argumentsIn(record, message) ?? '' }),
    message: messageJson(message),
  };
  return signedRequest(record, event, now);
}

export function pressRequest(record: HookRecord, press: ButtonPress, now: Time): HookHttpRequest {
  const event = {
    type: 'button.pressed',
    id: `prs_${press.id}`,
    conversation_id: press.conversationId,
    seq: press.seq || undefined,
    ephemeral_id: press.ephemeralId,
    thread_seq: press.threadSeq,
    button: buttonJson(press.button),
    account_id: press.accountId,
    username: press.username,
    press_time: new Date(press.pressTime).toISOString(),
  };
  return signedRequest(record, event, now);
}

/** Signs an event as Standard Webhooks 1.0 describes. */
export function signedRequest(
  record: HookRecord,
  event: { readonly id: string },
  now: Time,
): HookHttpRequest {
  const { id } = event;
  const body = JSON.stringify(event);
  const timestamp = String(Math.floor(now / 1_000));
  const signature = createHmac('sha256', record.secret).update(`${id}.${timestamp}.${body}`).digest('base64');
  const headers = {
    'webhook-id': id,
    'webhook-timestamp': timestamp,
    'webhook-signature': `v1,${signature}`,
  };
  return { url: record.url, headers, body };
}

function typeOf({ command }: HookRecord, { event, deleted }: Message, isChange: boolean): string {
  if (command !== '') return 'command';
  if (isChange) return deleted ? 'message.deleted' : 'message.changed';
  return event ? `group.${event.kind}` : 'message.created';
}

export function messageJson(message: Message): object {
  const { seq, sender, senderId, text, createTime, editTime, deleted, event, mentions = [] } = message;
  const { replyTo, reactions = [], files = [], pinned = false } = message;
  return {
    seq,
    sender,
    sender_id: senderId,
    from_bot: isBot(sender),
    text,
    deleted,
    pinned,
    create_time: new Date(createTime).toISOString(),
    edit_time: editTime === undefined ? undefined : new Date(editTime).toISOString(),
    reply_to_seq: replyTo,
    thread_seq: message.threadSeq,
    mentions: mentions.map(({ username, everyone }) => (everyone ? 'all' : username)),
    reactions: reactions.map(({ emoji, count }) => ({ emoji, count })),
    content: message.content && contentJson(message.content),
    files: files.map(({ id, name, type, size, kind }) => ({ id, name, type, size, kind })),
    event: event && {
      members: event.members.map(({ username }) => username),
      text: event.text,
      role: event.role,
    },
  };
}

function buttonJson({ rowId, ...button }: Button): object {
  return { ...button, row_id: rowId };
}

function contentJson(content: Content): object {
  if (content.type === 'buttons') return { type: content.type, buttons: content.buttons.map(buttonJson) };
  if (content.type === 'urgent') {
    const { type, mode, state, addressedCount, acknowledgedCount, endedBy } = content;
    return {
      type,
      mode,
      state,
      addressed_count: addressedCount,
      acknowledged_count: acknowledgedCount,
      ended_by: endedBy,
    };
  }
  if (content.type === 'call') {
    const { type, video, outcome, seconds } = content;
    return { type, video, outcome, seconds };
  }
  const { type, question, single, closed, options } = content;
  return {
    type,
    question,
    single,
    closed,
    options: options.map(({ id, text, votes }) => ({ id, text, votes })),
  };
}
