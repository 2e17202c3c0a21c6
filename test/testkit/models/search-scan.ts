import type { Caller, Message } from '../../../src/chat/context/types.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { foldName } from '../../../src/model/name-match.js';
import { allPages } from '../domain/test-chat.js';

const fold = (text: string) => foldName(text).replace(/\s+/g, ' ');

/** Whether a text contains a word, without any index: the search has to find the same messages. */
function contains(text: string, word: string): boolean {
  const [within, wanted] = [fold(text), fold(word.replace(/[*"]/g, ''))];
  const letter = '[\\p{Script=Latin}\\p{Script=Cyrillic}\\p{N}]';
  if (new RegExp(`^${letter}+\\*$`, 'u').test(word))
    return new RegExp(`(?<!${letter})${wanted}`, 'u').test(within);
  if (!/^[\p{Script=Latin}\p{Script=Cyrillic}\p{N}]{1,2}$/u.test(wanted)) return within.includes(wanted);
  const end = wanted.length === 1 ? `(?!${letter})` : '';
  return new RegExp(`(?<!${letter})${wanted}${end}`, 'u').test(within);
}

function meets(message: Pick<Message, 'text' | 'sender'>, word: string): boolean {
  if (word.includes(' OR ')) return word.split(' OR ').some((one) => meets(message, one));
  if (word.startsWith('-')) return !meets(message, word.slice(1));
  if (word.startsWith('from:')) return message.sender === word.slice('from:'.length).trim();
  return contains(message.text, word);
}

/** Reads everything that somebody may see, and returns the messages with all of these words, the latest first. */
export async function scan(
  chat: Chat,
  caller: Caller,
  words: readonly string[],
): Promise<readonly Message[]> {
  const kinds = ['direct', 'group'] as const;
  const conversations = await allPages((pageToken) =>
    chat.conversations.list(caller, { pageSize: 200, pageToken, kinds }),
  );
  const blocked = (await chat.blocks.list(caller, { pageSize: 200, pageToken: '' })).items;
  const found: Message[] = [];
  for (const { id, group } of conversations) {
    const query = { pageSize: 200, beforeSeq: undefined, afterSeq: 0, target: { conversationId: id } };
    const messages = await allPages((pageToken) => chat.messages.list(caller, { ...query, pageToken }));
    found.push(
      ...messages.filter(
        ({ deleted, event, text, sender }) =>
          !deleted &&
          !event &&
          words.every((word) => meets({ text, sender }, word)) &&
          !(group && blocked.some(({ username }) => username === sender)),
      ),
    );
  }
  return found.sort(
    (a, b) =>
      b.createTime - a.createTime ||
      (a.conversationId < b.conversationId ? 1 : -1) * Number(a.conversationId !== b.conversationId) ||
      b.seq - a.seq,
  );
}
