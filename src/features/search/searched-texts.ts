import { replacesText } from '../../model/content/fallback.js';
import { soleKind } from '../../model/content/sole-kind.js';
import { isTakenFrom } from '../../model/threads.js';
import type { Member, Message } from '../../chat/context/types.js';
import { toMessage } from '../../chat/message-log/to-message.js';
import type { MessageRecord } from '../../chat/tables/tables.js';

const anybody: Member = { accountId: '', username: '', deleted: false };

/**
 * What people have written in a message: its text or poll, its title, and the names of ordinary files. Older indexes
 * also have the words of fallback texts and names. That does no harm, because each suggestion is compared with these.
 */
export function textsOf(message: Message): readonly string[] {
  const { text, withoutText, title = '', files = [] } = message;
  const content = replacesText(message.content) ? message.content : undefined;
  return [
    withoutText || content ? '' : text,
    ...(content?.type === 'poll'
      ? [[content.question, ...content.options.map((option) => option.text)].join('\n')]
      : []),
    (content ?? soleKind(message)) && isTakenFrom(text, title) ? '' : title,
    ...files.map(({ name, kind }) => (kind ? '' : name)),
  ].filter((one) => one !== '');
}

/** The same for a stored message. */
export function searchedTexts(record: MessageRecord): readonly string[] {
  return textsOf(toMessage('', 0, record, () => anybody));
}
