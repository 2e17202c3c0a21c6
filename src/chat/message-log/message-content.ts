import type { MemberLookup } from './member-lookup.js';
import { urgentLimits } from '../../model/content/urgent.js';
import {
  pollLimits,
  type Call,
  type Content,
  type ContentInput,
  type PollInput,
} from '../../model/content/content.js';
import { legacyContent } from '../../model/content/legacy.js';
import { ChatError } from '../errors/chat-error.js';
import type { MessageRecord } from '../tables/message-record.js';
import type { StoredContent, StoredPoll, StoredUrgent } from '../tables/stored-content.js';
import { areValidButtons } from './buttons.js';

/** The most that the fallback text can say. */
export const maxCallSeconds = 100_000 * 60 - 1;

/** Throws POLL_INVALID, BUTTONS_INVALID or CONTENT_INVALID. The limit on the fallback text also limits a poll's size. */
export function checkContent(content: ContentInput): void {
  if (content.type === 'urgent') {
    if ((content.to?.length ?? 0) > urgentLimits.maxNames) throw new ChatError('URGENT_RECIPIENTS_TOO_MANY');
    return;
  }
  if (content.type === 'buttons') {
    if (!areValidButtons(content.buttons)) throw new ChatError('BUTTONS_INVALID');
    return;
  }
  if (content.type === 'call') {
    if ((content.seconds ?? 0) > maxCallSeconds) throw new ChatError('CONTENT_INVALID');
    return;
  }
  const { question, options } = content;
  const lines = [question, ...options.map(({ text }) => text)];
  const ids = options.flatMap(({ id = 0 }) => (id > 0 ? [id] : []));
  const isValid =
    options.length >= pollLimits.minOptions &&
    options.length <= pollLimits.maxOptions &&
    lines.every((line) => /^.+$/.test(line.trim())) &&
    new Set(ids).size === ids.length;
  if (!isValid) throw new ChatError('POLL_INVALID');
}

export function newContent(input: PollInput | Call): StoredContent {
  if (input.type === 'poll') return newPoll(input);
  // Only the participants themselves can say that they took part.
  const { type, video, outcome, seconds } = input;
  return { type, video, ...(outcome && { outcome }), ...(outcome && seconds !== undefined && { seconds }) };
}

/**
 * Content with participants after an edit; undefined if it has none. They have said themselves that they took part, so
 * the author can't take that back. Throws CONTENT_INVALID.
 */
export function keepingParticipants(
  before: StoredContent | undefined,
  input: PollInput | Call | undefined,
): StoredContent | undefined {
  if (before?.type !== 'call' || !before.people) return undefined;
  const after = input && newContent(input);
  if (after?.type !== 'call') throw new ChatError('CONTENT_INVALID');
  return { ...after, people: before.people };
}

/** The ids of its options are their positions, from 1. */
export function newPoll({ type, question, single, options }: PollInput): StoredPoll {
  return {
    type,
    question: question.trim(),
    options: options.map(({ text }, at) => ({ id: at + 1, text: text.trim() })),
    single,
    closed: false,
    lastId: options.length,
  };
}

/** The content of a message, also if only its text is stored. */
export function contentIn(record: MessageRecord): StoredContent | undefined {
  const { content, text, event, files, forwardedFrom, replyTo, thread } = record;
  if (content || text === null || event !== '') return content;
  const legacy = legacyContent({
    text,
    files,
    forwardedFrom: forwardedFrom ?? undefined,
    replyTo: replyTo || thread || undefined,
  });
  return legacy && newContent(legacy);
}

export function pollIn(record: MessageRecord): StoredPoll | undefined {
  const content = contentIn(record);
  return content?.type === 'poll' ? content : undefined;
}

export function urgentIn({ content }: MessageRecord): StoredUrgent | undefined {
  return content?.type === 'urgent' ? content : undefined;
}

/** Without votes: see `withReactions`. */
export function toContent(content: StoredContent, people: MemberLookup): Content {
  if (content.type === 'urgent') {
    const { endedBy: ender, acknowledgedBy: first, ...summary } = content;
    const nameOf = (number?: number): string => (number === undefined ? '' : people(number).username);
    const [endedBy, acknowledgedBy] = [nameOf(ender), nameOf(first)];
    return {
      ...summary,
      ...(endedBy !== '' && { endedBy }),
      ...(acknowledgedBy !== '' && { acknowledgedBy }),
    };
  }
  if (content.type === 'call') {
    const { people: numbers = [], ...call } = content;
    const participants = numbers
      .map(people)
      .flatMap(({ username, deleted }) => (deleted ? [] : username || []));
    return { ...call, ...(participants.length > 0 && { participants }) };
  }
  if (content.type === 'buttons') return content;
  const { type, question, single, closed } = content;
  const options = content.options.map((option) => ({ ...option, votes: 0, own: false }));
  return { type, question, options, single, closed };
}
