import type { Message } from '../../../../chat/context/types.js';
import type { ContentSummary } from '../../../../model/content/content-summary.js';
import { isEncrypted } from '../../../../model/content/encryption.js';
import { replacesText } from '../../../../model/content/fallback.js';
import { soleKind } from '../../../../model/content/sole-kind.js';
import { isTakenFrom } from '../../../../model/threads.js';
import { withTitle } from './with-title.js';

/** Undefined for an ordinary message, and for a file with a title. `wordsOf`: shortens a text, without its markup. */
export function summaryOf(message: Message, wordsOf: (text: string) => string): ContentSummary | undefined {
  if (isEncrypted(message.conversationId)) return { type: 'encrypted' };
  const content = replacesText(message.content) ? message.content : undefined;
  const kind = soleKind(message);
  if (!content && !kind) return undefined;
  // In a group with topics, the server makes up a missing title.
  const title =
    message.title && !isTakenFrom(wordsOf(message.text), message.title) ? message.title : undefined;
  if (content?.type === 'poll')
    return { type: 'poll', question: withTitle(title, wordsOf(content.question), Infinity) };
  if (content) return { type: 'call', video: content.video, missed: content.outcome === 'missed' };
  if (title !== undefined) return undefined;
  return kind?.type === 'voice' ? { type: 'voice', seconds: kind.seconds } : { type: 'sticker' };
}
