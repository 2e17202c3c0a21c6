import { randomBytes } from 'node:crypto';
import type { EventLoss } from '../../../features/integrations/bots/event-queue/event-losses.js';
import type { BotEvent } from '../../../features/integrations/bots/event-queue/read-event.js';
import type { Caller, Conversation, Message } from '../../../chat/context/types.js';
import { commandIn } from '../../../features/integrations/bots/interactions/slash-commands.js';
import type { Chat } from '../../../features/create-chat.js';
import type { ButtonPress } from '../../../model/content/interactions.js';
import { loadNameOfEmoji, type NameOfEmoji } from '../../../model/slack/emoji-names.js';
import { actionName, legacyRowOf, type LegacyRow } from '../button-ids.js';
import { appId, channelId, slackId, team, teamId, tsOf } from '../ids.js';
import { channelName } from '../lookup.js';
import { buttonJson, messageJson, toSlackText } from '../message-json.js';
import { responsePath } from './paths.js';
import { responseTicket } from './responses.js';

type Envelope = { readonly type: 'events_api' | 'slash_commands' | 'interactive'; readonly payload: object };
type Details = { readonly origin: string; readonly nameOf: NameOfEmoji };

/** `ticket`: if the confirmation can have an answer. */
export async function envelopeOf(
  { chat, bot, origin }: { readonly chat: Chat; readonly bot: Caller; readonly origin: string },
  event: BotEvent,
): Promise<{ envelope: Envelope; ticket?: string }> {
  const { id, type, attempt, press } = event;
  const message = event.message && withDirectMentions(event.message, event.conversation);
  const details = { origin, nameOf: await loadNameOfEmoji() };
  const legacy = press && legacyRowOf(press.button);
  const frame = {
    envelope_id: id,
    accepts_response_payload: type === 'command' || legacy !== undefined,
    retry_attempt: attempt,
    retry_reason: attempt > 0 ? 'timeout' : '',
  };
  if (message && type !== 'command' && type !== 'press') {
    const payload = callbackJson(bot, event, {
      event_ts: eventTs(event),
      ...eventJson(event, message, details),
    });
    return { envelope: { ...frame, type: 'events_api', payload } };
  }
  const ticket = await responseTicket(chat, bot, event);
  const common = {
    token: '',
    api_app_id: appId,
    trigger_id: id,
    response_url: origin + responsePath + ticket,
  };
  if (press) {
    const json = legacy ? legacyPressJson(event, press, legacy, details) : pressJson(event, press, details);
    const envelope = { ...frame, type: 'interactive', payload: { ...common, ...json } } as const;
    return { envelope, ...(legacy && { ticket }) };
  }
  const payload = { ...common, ...(message && commandJson(event, message, details)) };
  return { envelope: { ...frame, type: 'slash_commands', payload }, ticket };
}

/** Holdfast's own event, in a form that Slack's libraries pass to the app. It is sent once, and needs no confirmation. */
export function lossEnvelope(
  bot: Caller,
  { reason, conversationId, events }: EventLoss,
  time: number,
  error?: string,
): object {
  const id = randomBytes(16).toString('base64url');
  const payload = callbackJson(
    bot,
    { id, time },
    {
      type: 'delivery_failed',
      event_ts: tsOf({ createTime: time, seq: 0 }),
      reason,
      error,
      channel: channelId(conversationId),
      envelope_ids: events.map((one) => one.id),
    },
  );
  return { envelope_id: id, type: 'events_api', accepts_response_payload: false, retry_attempt: 0, payload };
}

function callbackJson(bot: Caller, { id, time }: Pick<BotEvent, 'id' | 'time'>, event: object): object {
  return {
    type: 'event_callback',
    token: '',
    team_id: teamId,
    api_app_id: appId,
    event_id: `Ev${Buffer.from(id, 'base64url').toString('hex').toUpperCase()}`,
    event_time: Math.floor(time / 1_000),
    authorizations: [{ team_id: teamId, user_id: slackId('U', bot.accountId), is_bot: true }],
    event,
  };
}

/** A direct conversation stores no mentions, but bots expect their own id there too. */
function withDirectMentions(message: Message, { group, members }: Conversation): Message {
  if (group) return message;
  const mentions = members
    .filter(({ deleted }) => !deleted)
    .map(({ accountId, username }) => ({ accountId, username, everyone: false }));
  return { ...message, mentions };
}

function eventJson(event: BotEvent, message: Message, details: Details): object {
  const { type, conversation, root } = event;
  const [channel, user, ts] = [channelId(conversation.id), slackId('U', event.accountId), tsOf(message)];
  if (type === 'joined') {
    const inviter = message.senderId === event.accountId ? undefined : slackId('U', message.senderId);
    return { type: 'member_joined_channel', channel, channel_type: 'C', team: teamId, user, inviter };
  }
  if (type === 'reacted' || type === 'unreacted')
    return {
      type: type === 'reacted' ? 'reaction_added' : 'reaction_removed',
      user,
      reaction: details.nameOf(event.emoji),
      item_user: slackId('U', message.senderId),
      item: { type: 'message', channel, ts },
    };
  const json = {
    ...messageJson(message, root && tsOf(root), details),
    parent_user_id: root && slackId('U', root.senderId),
  };
  if (type === 'mention') return { ...json, type: 'app_mention', channel };
  const place = { channel, channel_type: channelType(conversation) };
  if (type === 'message') return { ...(message.files && { subtype: 'file_share' }), ...json, ...place };
  const previous = { type: 'message', user, ts, thread_ts: root && tsOf(root), text: '' };
  const change = { type: 'message', ...place, hidden: true, ts: eventTs(event), previous_message: previous };
  return type === 'edited'
    ? { ...change, subtype: 'message_changed', message: json }
    : { ...change, subtype: 'message_deleted', deleted_ts: ts };
}

function commandJson({ conversation }: BotEvent, message: Message, { nameOf }: Details): object {
  const { name = '', text = '' } = commandIn(message) ?? {};
  return {
    command: `/${name}`,
    text: toSlackText({ ...message, text }, nameOf),
    team_id: teamId,
    team_domain: team.domain,
    // A text, as in Slack, where a command is a form.
    is_enterprise_install: 'false',
    channel_id: channelId(conversation.id),
    channel_name: shownName(conversation),
    user_id: slackId('U', message.senderId),
    user_name: message.sender,
  };
}

function pressJson(event: BotEvent, { button, username }: ButtonPress, details: Details): object {
  const { conversation, message, root } = event;
  const [channel, threadTs] = [channelId(conversation.id), root && tsOf(root)];
  return {
    type: 'block_actions',
    team,
    enterprise: null,
    is_enterprise_install: false,
    user: { id: slackId('U', event.accountId), username, name: username, team_id: teamId },
    channel: { id: channel, name: shownName(conversation) },
    container: {
      type: 'message',
      channel_id: channel,
      message_ts: message && tsOf(message),
      thread_ts: threadTs,
      is_ephemeral: event.seq === 0,
    },
    message: message && messageJson(message, threadTs, details),
    state: { values: {} },
    actions: [{ ...buttonJson(button), block_id: button.rowId ?? '', action_ts: eventTs(event) }],
  };
}

function legacyPressJson(
  event: BotEvent,
  { button, username }: ButtonPress,
  { number, callbackId }: LegacyRow,
  details: Details,
): object {
  const { conversation, message, root } = event;
  return {
    type: 'interactive_message',
    callback_id: callbackId,
    attachment_id: String(number),
    actions: [{ type: 'button', name: actionName(button), value: button.value ?? '' }],
    team,
    enterprise: null,
    is_enterprise_install: false,
    is_app_unfurl: false,
    user: { id: slackId('U', event.accountId), name: username, team_id: teamId },
    channel: { id: channelId(conversation.id), name: shownName(conversation) },
    action_ts: eventTs(event),
    message_ts: message ? tsOf(message) : eventTs(event),
    original_message: message && messageJson(message, root && tsOf(root), details),
  };
}

function eventTs({ time, seq }: BotEvent): string {
  return tsOf({ createTime: time, seq });
}

function channelType({ group }: Conversation): string {
  if (!group) return 'im';
  return group.join === 'open' ? 'channel' : 'group';
}

function shownName(conversation: Conversation): string {
  return conversation.group ? channelName(conversation) : 'directmessage';
}
