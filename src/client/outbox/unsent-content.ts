import type { ContentInput } from '../../model/content/content.js';
import { textWith } from '../../model/content/fallback.js';
import { legacyContent, type LegacyMessage } from '../../model/content/legacy.js';

type Unsent = LegacyMessage & { readonly content?: ContentInput | undefined };

/** The content to send. An edit of the waiting text outdates a poll or a call. */
export function currentContent({ text, content }: Unsent): ContentInput | undefined {
  return textWith(content, text) === text ? content : undefined;
}

/** What the servers will make of a message or an edit. They also read a poll or a call from a text. */
export function expectedContent(unsent: Unsent): ContentInput | undefined {
  const given = currentContent(unsent);
  if (given) return given;
  const read = legacyContent(unsent);
  if (read?.type !== 'poll') return read;
  const { type, question, single, options } = read;
  return { type, question, single, options: options.map(({ text }) => ({ text })) };
}
