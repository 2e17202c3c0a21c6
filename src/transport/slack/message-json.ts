import { buttonsIn } from '../../chat/message-log/buttons.js';
import { isBot } from '../../model/bots.js';
import type { Button } from '../../model/content/content.js';
import { anyCode, outside } from '../../model/markup/markup-writer.js';
import { bareName } from '../../model/markup/mentions.js';
import { permalink } from '../../model/permalink.js';
import type { NameOfEmoji } from '../../model/slack/emoji-names.js';
import type { Thread } from '../../model/threads.js';
import type { FileInfo, GroupEvent, Message } from '../../model/types.js';
import { actionName, legacyRowOf } from './button-ids.js';
import { appId, channelId, slackId, teamId, tsOf } from './ids.js';

/** What a message does not know itself. */
export type MessageDetails = {
  /** Without it, files have no addresses. */
  readonly origin?: string;
  /** Without it, emoji stay characters. */
  readonly nameOf?: NameOfEmoji;
  /** The thread that the message begins. */
  readonly thread?: Thread | undefined;
  /** Account ids by emoji. */
  readonly reactors?: ReadonlyMap<string, readonly string[]>;
};

const linkOrMention =
  /\[([^[\]\n]+)\]\((https?:[^\s()|]+)\)|&lt;(https?:\/\/(?:(?!&[lg]t;)[^\s|])+)&gt;|\b(https?:\/\/(?:(?!&[lg]t;)[^\s|])*(?:[\p{L}\p{N}/=#-]|\)(?<=\w\([^\s()]*\))))|(?<![\w/])@[\w.-]*[\w-](?:\[bot\])?/gu;
/** The shapes of emoji (UTS #51). `\p{RGI_Emoji}` would try thousands of sequences at each character. */
const anyEmoji =
  /\p{RI}{2}|[#*\d]\ufe0f\u20e3|(?:\p{EBase}\p{EMod}|\p{ExtPict}\ufe0f|\p{EPres})(?:[\u{e0020}-\u{e007f}]|\u200d\p{ExtPict}(?:\p{EMod}|\ufe0f)?)*/gu;

/** The text with Slack's escapes, mentions, links and names of emoji. */
export function toSlackText(
  { text, mentions = [] }: Pick<Message, 'text' | 'mentions'>,
  nameOf: NameOfEmoji = String,
): string {
  const people = new Map<string, string>();
  for (const one of mentions) {
    if (one.accountId === '') people.set('all', '<!channel>').set('here', '<!here>');
    else people.set(one.username.toLowerCase(), `<@${slackId('U', one.accountId)}>`);
  }
  const safe = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  return outside(safe, anyCode, (words) =>
    words
      .replace(linkOrMention, (all, label?: string, target?: string, bracketed?: string, bare?: string) => {
        const address = target ?? bracketed ?? bare;
        if (address !== undefined) return label === undefined ? `<${address}>` : `<${address}|${label}>`;
        const name = all.slice(1).toLowerCase();
        for (const one of [name, bareName(name)]) {
          const mention = people.get(one) ?? people.get(`${one}[bot]`);
          if (mention !== undefined) return mention + all.slice(1 + one.length);
        }
        return all;
      })
      .replace(anyEmoji, (emoji) => (nameOf(emoji) === emoji ? emoji : `:${nameOf(emoji)}:`)),
  );
}

/** `threadTs`: that of its thread's root. */
export function messageJson(
  message: Message,
  threadTs?: string,
  { origin, nameOf = String, thread, reactors }: MessageDetails = {},
): Record<string, unknown> {
  const { files, reactions, editTime, event } = message;
  const [user, ts, buttons] = [slackId('U', message.senderId), tsOf(message), buttonsIn(message.content)];
  const inBlocks = buttons.filter((button) => !legacyRowOf(button));
  const text = message.withoutText ? '' : toSlackText(message, nameOf);
  return {
    type: 'message',
    team: teamId,
    user,
    ts,
    text,
    ...(isBot(message.sender) && { bot_id: slackId('B', message.senderId), app_id: appId }),
    ...(threadTs !== undefined && {
      thread_ts: threadTs,
      ...(message.alsoToGroup && { subtype: 'thread_broadcast' }),
    }),
    ...(thread &&
      thread.answerCount > 0 && {
        thread_ts: ts,
        reply_count: thread.answerCount,
        latest_reply: tsOf({ createTime: thread.lastTime, seq: thread.lastSeq }),
      }),
    ...(editTime !== undefined && { edited: { user, ts: tsOf({ createTime: editTime, seq: 0 }) } }),
    ...(inBlocks.length > 0 && { blocks: blocksJson(text, inBlocks) }),
    ...(inBlocks.length < buttons.length && { attachments: attachmentsJson(buttons) }),
    ...(files && { files: files.map((file) => fileJson(file, message, origin)) }),
    ...(reactions && {
      reactions: reactions.map(({ emoji, count }) => ({
        name: nameOf(emoji),
        count,
        users: (reactors?.get(emoji) ?? []).map((id) => slackId('U', id)),
      })),
    }),
    ...(message.pinned && { pinned_to: [channelId(message.conversationId)] }),
    ...(event && eventJson(event, user)),
    ...(message.deleted && { subtype: 'tombstone' }),
  };
}

/** A section with the text, and a block for each row of buttons. */
export function blocksJson(text: string, buttons: readonly Button[]): object[] {
  const rows = [...new Set(buttons.map(({ rowId }) => rowId))].map((row) => ({
    type: 'actions',
    block_id: row,
    elements: buttons.filter(({ rowId }) => rowId === row).map(buttonJson),
  }));
  return [{ type: 'section', text: { type: 'mrkdwn', text } }, ...rows];
}

/** The legacy buttons, in attachments at their original positions. The attachments' words are in the message's text. */
function attachmentsJson(buttons: readonly Button[]): object[] {
  const length = Math.max(...buttons.map((button) => legacyRowOf(button)?.number ?? 0));
  return Array.from({ length }, (_, i) => {
    const own = buttons.filter((button) => legacyRowOf(button)?.number === i + 1);
    const actions = own.map((button, at) => {
      const { label: text, value, style, url, confirm } = button;
      return {
        id: String(at + 1),
        type: 'button',
        name: actionName(button),
        text,
        value,
        style,
        url,
        confirm,
      };
    });
    return { id: i + 1, ...(own[0] && { callback_id: legacyRowOf(own[0])?.callbackId, actions }) };
  });
}

export function buttonJson(button: Button): object {
  const { label, value, style, url, confirm } = button;
  const plain = (text: string) => ({ type: 'plain_text', text });
  return {
    type: 'button',
    action_id: actionName(button),
    text: { type: 'plain_text', text: label, emoji: true },
    value,
    style,
    url,
    confirm: confirm && {
      title: plain(confirm.title),
      text: plain(confirm.text),
      confirm: plain(label),
      deny: plain('Cancel'),
    },
  };
}

export function fileJson({ id, name, type, size }: FileInfo, message?: Message, origin?: string): object {
  const filetype = /\.(\w+)$/.exec(name)?.[1]?.toLowerCase() ?? 'binary';
  const file = { id: slackId('F', id), name, title: name, mimetype: type, filetype, size };
  if (origin === undefined) return file;
  const url = `${origin}/files/${id}`;
  if (!message) return { ...file, url_private: url };
  const sent = `${url}?conversation=${message.conversationId}&seq=${message.seq}`;
  return {
    ...file,
    url_private: sent,
    url_private_download: `${sent}&download`,
    permalink: permalink(origin, message),
  };
}

function eventJson({ kind, text, members: [member] }: GroupEvent, sender: string): object {
  const user = member ? slackId('U', member.accountId) : sender;
  switch (kind) {
    case 'created':
      return { subtype: 'channel_join' };
    case 'joined':
    case 'added':
      return { subtype: 'channel_join', user };
    case 'left':
    case 'removed':
      return { subtype: 'channel_leave', user };
    case 'title':
      return { subtype: 'channel_name', name: text };
    case 'topic':
      return { subtype: 'channel_topic', topic: text };
    case 'settings':
    case 'role':
      return { subtype: `channel_${kind}` };
  }
}
