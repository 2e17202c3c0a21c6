import { isBot } from '../../model/bots.js';
import { anyCode, outside } from '../../model/markup/markup-writer.js';
import type { Message } from '../../model/types.js';
import { slackId, teamId, tsOf } from './ids.js';

/** The text with Slack's escapes, mentions and links. */
export function toSlackText({ text, mentions = [] }: Pick<Message, 'text' | 'mentions'>): string {
  const people = new Map<string, string>();
  for (const one of mentions) {
    if ('accountId' in one && one.accountId !== '')
      people.set(one.username.toLowerCase(), `<@${slackId('U', one.accountId)}>`);
    else people.set('all', '<!channel>');
  }
  const safe = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  return outside(safe, anyCode, (words) =>
    words
      .replace(/(?<![\w/])@[\w.-]*[\w-](?:\[bot\])?/g, (all) => {
        const name = all.slice(1).toLowerCase();
        return people.get(name) ?? people.get(`${name}[bot]`) ?? all;
      })
      .replace(/\[([^[\]<\n]+)\]\((https?:[^\s()|<]+)\)/g, '<$2|$1>'),
  );
}

/** `threadTs`: that of its thread's root. */
export function messageJson(message: Message, threadTs?: string): Record<string, unknown> {
  return {
    type: 'message',
    team: teamId,
    user: slackId('U', message.senderId),
    ts: tsOf(message),
    text: toSlackText(message),
    ...(isBot(message.sender) && { bot_id: slackId('B', message.senderId) }),
    ...(threadTs !== undefined && { thread_ts: threadTs }),
  };
}
