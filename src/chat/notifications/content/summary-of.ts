import type { ContentSummary } from '../../../model/content/content-summary.js';
import { soleKind } from '../../../model/content/sole-kind.js';
import type { Message } from '../../context/types.js';

/** Undefined for an ordinary message, and for a file with a title. `wordsOf`: shortens a text, without its markup. */
export function summaryOf(message: Message, wordsOf: (text: string) => string): ContentSummary | undefined {
  const { content, title } = message;
  if (content?.type === 'poll') return { type: 'poll', question: wordsOf(content.question) };
  if (content) return { type: 'call', video: content.video, missed: content.outcome === 'missed' };
  const kind = title === undefined ? soleKind(message) : undefined;
  return kind?.type === 'voice' ? { type: 'voice', seconds: kind.seconds } : kind && { type: 'sticker' };
}
