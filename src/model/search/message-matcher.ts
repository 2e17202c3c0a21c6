import { replacesText } from '../content/fallback.js';
import { soleKind } from '../content/sole-kind.js';
import {
  clausesOf,
  excludedSpans,
  searchTimes,
  type SearchNode,
  type SearchTimes,
  type TimeSpan,
} from '../search-query.js';
import { isTakenFrom } from '../threads.js';
import type { ExcerptPart, Message, Time } from '../types.js';
import { exactnessOf } from './exactness.js';
import { excerptOf } from './excerpt.js';
import { TextMatcher } from './text-matcher.js';
import { foldText, hasLink } from './words.js';

export type HasPiece = Extract<SearchNode, { type: 'has' }>;

type MatcherOptions = SearchTimes & { readonly wordForms?: boolean | undefined };

/** Number of latest matches from which the best are chosen. */
export const rankedCount = 200;

/**
 * Compares messages with a search, apart from `from:` and `in:`. Servers use it, and so do devices, which search
 * encrypted conversations themselves.
 */
export class MessageMatcher {
  readonly text: TextMatcher;
  /** A message meets one filter of each list. */
  readonly filters: readonly (readonly HasPiece[])[];
  readonly since: Time;
  /** Infinity: no limit. */
  readonly until: Time;
  private readonly excludedSpans: readonly TimeSpan[];

  /** `since` and `until` apply in addition to the days in the search. */
  constructor(pieces: readonly SearchNode[], { since = 0, until = Infinity, wordForms }: MatcherOptions) {
    const times = searchTimes(pieces, 'utc');
    this.text = new TextMatcher(pieces, wordForms);
    this.filters = clausesOf(pieces).filter((clause) => clause.every((piece) => piece.type === 'has'));
    this.since = Math.max(since, times.since ?? 0);
    this.until = Math.min(until, times.until ?? Infinity);
    this.excludedSpans = excludedSpans(pieces);
  }

  /** Whether a message from this time can match. */
  covers(time: Time): boolean {
    const isExcluded = this.excludedSpans.some(({ start, end }) => time >= start && time < end);
    return time >= this.since && time < this.until && !isExcluded;
  }

  matches(message: Message): boolean {
    if (message.deleted || message.event || !this.covers(message.createTime)) return false;
    const meets = ({ value, isNegated }: HasPiece): boolean => has(message, value) !== isNegated;
    return this.filters.every((clause) => clause.some(meets)) && this.text.matches(textsOf(message));
  }

  /** Higher for whole words as they were typed. */
  scoreOf(message: Message): number {
    const terms = this.text.included.map(({ typed }) => typed);
    return exactnessOf(textsOf(message), terms);
  }

  excerptOf(message: Message): readonly ExcerptPart[] {
    const terms = this.text.included;
    const texts = textsOf(message);
    const found = texts.find((one) => terms.some((term) => term.isIn(foldText(one))));
    return excerptOf(found ?? texts[0] ?? message.text, terms);
  }
}

/** Whether `OR` joins dates, excluded terms, or terms of different types. */
export function hasInvalidOr(pieces: readonly SearchNode[]): boolean {
  return clausesOf(pieces).some((clause) => {
    const isAll = (kind: string): boolean =>
      clause.every(({ type, isNegated }) => type === kind && !isNegated);
    return clause.length > 1 && !['text', 'from', 'in', 'has'].some(isAll);
  });
}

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

function has({ files, threadSeq, text }: Message, what: HasPiece['value']): boolean {
  if (what === 'link') return hasLink(text);
  return (what === 'file' ? files : threadSeq) !== undefined;
}
