import { minutesAndSeconds } from './fallback.js';

/** What a notification says of a poll, a call, a voice message, a sticker or an encrypted message, in no language. */
export type ContentSummary =
  | { readonly type: 'poll'; readonly question: string }
  | { readonly type: 'call'; readonly video: boolean; readonly missed: boolean }
  | { readonly type: 'voice'; readonly seconds: number }
  | { readonly type: 'sticker' }
  | { readonly type: 'encrypted' };

type Term =
  | 'poll'
  | 'voice'
  | 'sticker'
  | 'encrypted'
  | 'voiceCall'
  | 'videoCall'
  | 'missedCall'
  | 'missedVideoCall';

/** Undefined for a type of a later version. */
export function summaryText(summary: ContentSummary, translate: (term: Term) => string): string | undefined {
  switch (summary.type) {
    case 'poll':
      return `${translate('poll')}: ${summary.question}`;
    case 'call':
      if (summary.missed) return translate(summary.video ? 'missedVideoCall' : 'missedCall');
      return translate(summary.video ? 'videoCall' : 'voiceCall');
    case 'voice':
      return `${translate('voice')}, ${minutesAndSeconds(summary.seconds)}`;
    case 'sticker':
    case 'encrypted':
      return translate(summary.type);
    default:
      return undefined;
  }
}
