import { isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { eventText } from './event-text.js';
import {
  botMark,
  isBot,
  unmarked,
  type NameOf,
  type Person,
} from '../../../../src/client/display-text/people-text.js';
import { mentionText } from '../../../../src/client/display-text/mention-text.js';
import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import { isTakenFrom } from '../../../../src/client/rules/text-validation.js';
import type { Message } from '../../../../src/client/types.js';
import { plainTextOf } from '../../../../src/client/markup/plain-text.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { beginningOf } from './characters.js';
import type { ContentInput } from '../../../../src/model/content/content.js';
import { pollSigns } from '../../../../src/model/content/fallback.js';
import { soleKind } from '../../../../src/model/content/sole-kind.js';
import type { FileKind } from '../../../../src/model/content/file-kind.js';
import { waitingKind } from '../../../../src/client/files/waiting-kind.js';
import type { OutboxEntry } from '../../../../src/client/outbox/outbox-entry.js';
import { callText } from './call-text.js';
import { t } from '../../i18n/translate.js';

const longest = 160;
const longestName = 18;

/**
 * A message as one line, without line breaks and without characters that change the text direction.
 * `accountId`: the user.
 */
export function previewOf(message: Message | undefined, accountId: string, nameOf?: NameOf): string {
  if (!message) return '';
  if (message.deleted) return t('list.deleted');
  if (message.event) return oneLine(eventText(message, accountId, nameOf));
  const { title = '', text } = message;
  const isTaken = title === '' || isTakenFrom(oneLine(text), title);
  return isTaken ? saidIn(message, nameOf) : `${oneLine(title)}: ${saidIn(message, nameOf)}`;
}

/**
 * The text of a message as one line. Pictures without a text are counted, because their names say little. With
 * `nameOf`, mentions have display names.
 */
export function saidIn(message: Message, nameOf?: NameOf): string {
  const { text, content, withoutText, files = [] } = message;
  // A single line has no room for the text and the warning.
  if (message.encryption === 'untrusted' || message.encryption === 'unconfirmed')
    return t('encrypted.mayBeForged');
  const sole = soleKind(message);
  if (sole) return kindName(sole);
  const kinds = new Set(files.map(({ type }) => type.split('/')[0]));
  const [kind] = withoutText && kinds.size === 1 ? kinds : [];
  if (kind === 'image') return t('list.pictures', { count: files.length });
  if (kind === 'video') return t('list.videos', { count: files.length });
  return nameOf && message.mentions?.length && content?.type !== 'poll'
    ? namedLine(message, nameOf)
    : textLine(text, content);
}

/** As `oneLine`, but with display names. The only direction marks that stay are those around the names. */
function namedLine({ text, mentions = [] }: Message, nameOf: NameOf): string {
  const names = { mentions, nameOf: (one: Person) => isolated(mentionText(one, nameOf)) };
  const words = plainTextOf(withBullets(text).replace(/[\u2068\u2069]/gu, ''), longest, names);
  return beginningOf(words.replace(/[\u202a-\u202e\u2066\u2067\u200e\u200f]/gu, ''), longest);
}

/** The same for a message in the outbox. */
export function pendingLine({ text, content, files: [file, second] = [] }: OutboxEntry): string {
  const kind = file && !second && waitingKind(file);
  return textLine(text, content) || (kind ? kindName(kind) : t('list.files'));
}

function kindName({ type }: FileKind): string {
  return type === 'voice' ? t('conversation.voiceMessage') : t('conversation.sticker');
}

/** Of a poll, only its question. */
function textLine(text: string, content: ContentInput | undefined): string {
  if (content?.type === 'call') return callText({ call: content, own: false });
  return oneLine(content?.type === 'poll' ? `${pollSigns.multiple} ${content.question}` : withBullets(text));
}

/** On one line, the dashes of a list would read as punctuation. Code, tasks and rules stay as they are. */
function withBullets(text: string): string {
  // With an ordinary space, the bullet would begin an item again.
  return text.replace(
    /(```|~~~).*?(?:\1|$)|(?<=^|\n) *[-*] (?!\[[ x]\]|[-*] )/gisu,
    (found: string, fence?: string) => (fence === undefined ? '•\u00a0' : found),
  );
}

/** Says that somebody has added the user to a group, until the group has messages to read. */
export function additionIn(
  { added, lastMessage, unreadCount }: Pick<ListedConversation, 'added' | 'lastMessage' | 'unreadCount'>,
  nameOf: NameOf,
): string | undefined {
  if (!added || !lastMessage?.event || isEncryptedDirect(lastMessage.conversationId)) return undefined;
  if (unreadCount > 0 && lastMessage.seq > added.seq) return undefined;
  const { senderId: accountId, sender: username, senderDeleted } = added;
  return t('list.addedYou', {
    name: senderDeleted ? t('list.somebody') : nameOf({ accountId, username }),
    isSomebody: senderDeleted,
  });
}

/** The author of a message. Undefined for the other person in a direct conversation. `accountId`: the user. */
export function writerOf(
  { senderId, sender, senderDeleted }: Message,
  accountId: string,
  isGroup: boolean,
  nameOf: NameOf,
): string | undefined {
  if (senderId === accountId) return t('common.you');
  if (!isGroup) return undefined;
  return senderDeleted ? t('common.deletedAccount') : nameOf({ accountId: senderId, username: sender });
}

/** Leaves room for what was said. */
export function shortName(name: string): string {
  if (name.length <= longestName) return name;
  if (isBot(name)) return `${shortName(unmarked(name))}${botMark}`;
  // Whole words, if the first ones are neither too short nor too long.
  return `${/^.{2,12}[^\s.](?=\s)/u.exec(name)?.[0] ?? beginningOf(name, longestName - 2).trimEnd()}…`;
}

/** For a row of the list. A name keeps the username that tells two people apart, and nobody else is called "You". */
export function firstName(name: string): string {
  const first = /^\S{1,15}[^\s.,](?=,? [^@]+$)/u.exec(name)?.[0];
  return first === undefined || isBot(name) || first === t('common.you') ? shortName(name) : first;
}

export function oneLine(text: string): string {
  const words = plainTextOf(text, longest).replace(/[\u202a-\u202e\u2066-\u2069\u200e\u200f]/gu, '');
  if (words.length <= longest) return words;
  // Without the word that the limit cuts, unless that word is long.
  return `${beginningOf(words, longest).replace(/ \S{0,20}$/u, '')}…`;
}
