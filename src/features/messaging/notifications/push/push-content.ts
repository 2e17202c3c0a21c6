import type { Message } from '../../../../chat/context/types.js';
import { summaryText } from '../../../../model/content/content-summary.js';
import { serverMessages, type ServerLanguage } from '../../../../model/i18n/server-messages.js';
import { firstWords, type MentionNames } from '../../../../model/markup/plain-text.js';
import type { PushPayload } from '../../../../model/push-payload.js';
import { summaryOf } from '../content/summary-of.js';
import { withTitle } from '../content/with-title.js';

/** Number of characters of a text that devices show. */
const longest = 300;

/** What a device is told of a message's content. Without texts, it only learns whether that is a call. */
export function pushContent(
  message: Message,
  withText: boolean,
  names?: MentionNames,
): Pick<PushPayload, 'text' | 'files' | 'summary'> {
  const { title, text, withoutText, files = [] } = message;
  const summary = summaryOf(message, wordsOf);
  if (!withText) return summary?.type === 'call' ? { summary } : {};
  if (summary) return { summary, text: wordedIn('en', { summary }) };
  if (!withoutText) return { text: withTitle(title, wordsOf(text, names), longest) };
  if (title !== undefined) return { text: title };
  const kinds = new Set(files.map(({ type }) => type.split('/')[0]));
  const [first] = kinds.size === 1 ? kinds : [];
  const kind = first === 'image' ? 'picture' : first === 'video' ? 'video' : 'file';
  return { files: { count: files.length, kind } };
}

/** The content as one text in the reader's language, for emails and pages. */
export function wordedIn(
  language: ServerLanguage,
  { summary, text = '' }: Pick<PushPayload, 'text' | 'summary'>,
): string {
  return (summary && summaryText(summary, (term) => serverMessages[language].t(`mail.${term}`))) ?? text;
}

/** The same text goes to many devices, one after the other. */
const last = { text: '', people: '', words: '' };

function wordsOf(text: string, names?: MentionNames): string {
  const people = names?.mentions.map((one) => `${one.username} ${names.nameOf(one)}`).join('\n') ?? '';
  if (text !== last.text || people !== last.people)
    Object.assign(last, { text, people, words: firstWords(text, longest, names) });
  return last.words;
}
