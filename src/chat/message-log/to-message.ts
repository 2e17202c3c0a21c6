import { encryptedPlaceholder, isEncrypted } from '../../model/content/encryption.js';
import type { GroupEvent, Member, MemberRole, Mention, Message } from '../context/types.js';
import { toFile } from '../tables/attached-file.js';
import type { MessageRecord } from '../tables/message-record.js';
import type { MemberLookup } from './member-lookup.js';
import { contentIn, toContent } from './message-content.js';

export function toMessage(
  conversationId: string,
  seq: number,
  message: MessageRecord,
  people: MemberLookup,
): Message {
  const { text, createTime, clientMessageId, mentions, event, replyTo, forwardedFrom, editTime, files } =
    message;
  const sender = people(message.sender);
  const shown = {
    conversationId,
    seq,
    senderId: sender.accountId,
    sender: sender.username,
    senderDeleted: sender.deleted,
    text: text ?? '',
    createTime,
    clientMessageId,
    deleted: text === null,
  };
  const { thread, alsoToGroup, title } = message;
  if (text === null) return thread > 0 ? { ...shown, threadSeq: thread } : shown;
  if (event !== '') return { ...shown, text: '', event: toEvent(event, text, message.subjects.map(people)) };
  if (isEncrypted(conversationId)) Object.assign(shown, shownText(conversationId, text));
  const isPlain = mentions.length === 0 && replyTo === 0 && forwardedFrom === null && editTime === 0;
  const content = contentIn(message);
  if (isPlain && !content && !message.teams && files.length === 0 && thread === 0 && title === '')
    return shown;
  return {
    ...shown,
    ...(mentions.length > 0 && { mentions: mentions.map((one) => toMention(one, people)) }),
    ...(message.teams && {
      teams: message.teams.map(([name, numbers, skippedCount]) => ({
        name,
        accountIds: numbers.map((one) => people(one).accountId),
        skippedCount,
      })),
    }),
    // Clients without threads show an answer as a reply to the thread's first message.
    ...((replyTo > 0 || thread > 0) && { replyTo: replyTo || thread }),
    ...(thread > 0 && { threadSeq: thread }),
    ...(alsoToGroup && { alsoToGroup }),
    ...(title !== '' && { title }),
    ...(forwardedFrom !== null && { forwardedFrom }),
    ...(editTime > 0 && { editTime }),
    ...(content && { content: toContent(content, people) }),
    ...(files.length > 0 && { files: files.map(toFile) }),
    // For clients that can't show files.
    ...(text === '' && { text: files.map(([, name]) => name).join(', '), withoutText: true as const }),
  };
}

/** A stored text as it leaves the core. Only clients get a ciphertext: notifications and all else get a notice. */
export function shownText(conversationId: string, text: string): Pick<Message, 'text' | 'ciphertext'> {
  return isEncrypted(conversationId) ? { text: encryptedPlaceholder, ciphertext: text } : { text };
}

export function toMention(number: number, people: MemberLookup): Mention {
  const { accountId, username } = people(number);
  return { accountId, username, everyone: number === 0 };
}

/** An event about a changed role stores the role as its text. */
function toEvent(kind: GroupEvent['kind'], text: string, members: readonly Member[]): GroupEvent {
  return kind === 'role' ? { kind, members, text: '', role: text as MemberRole } : { kind, members, text };
}
