import { typedDuration, typedTime } from '../input/typed-time.js';
import type { Message, Page, Time } from '../types.js';

/** Includes `since`, and ends before `until`. */
export type Period = { readonly since: Time; readonly until: Time };

type ListMessages = (page: {
  readonly afterSeq: number;
  readonly pageToken: string;
  readonly pageSize: number;
}) => Promise<Page<Message>>;

/**
 * Parses `8h` (ago), `9:00` (today), `2027-01-04 9:00`, ISO 8601, or a day, which the period then includes: `2027-01-04`,
 * `today`, `yesterday`. Uses this machine's time zone. Undefined for other texts.
 */
export function typedBound(typed: string, bound: keyof Period, now: Time): Time | undefined {
  const text = typed.trim();
  if (text === 'now') return now;
  const ago = typedDuration(text);
  if (ago !== undefined) return now - ago;
  const edgeOf = (time: Time, days = 0) => {
    const day = new Date(time);
    const date = day.getDate() + days + (bound === 'until' ? 1 : 0);
    return new Date(day.getFullYear(), day.getMonth(), date).getTime();
  };
  if (text === 'today' || text === 'yesterday') return edgeOf(now, text === 'today' ? 0 : -1);
  const [date] = /^\d{4}-\d\d-\d\d/.exec(text) ?? [];
  if (date === undefined) return typedTime(`today ${text}`, now);
  const noon = typedTime(`${date} 12:00`, now);
  if (noon === undefined) return undefined;
  return date === text ? edgeOf(noon) : typedTime(text, now);
}

/** The messages of a period up to `headSeq`, oldest first. Times never decrease, so a binary search finds the first. */
export async function* messagesIn(
  list: ListMessages,
  headSeq: number,
  { since, until }: Period,
): AsyncGenerator<Message> {
  let [low, high] = [0, headSeq];
  while (high - low > pageSize) {
    const middle = Math.floor((low + high) / 2);
    const next = await messagesAfter(list, middle, 1).next();
    if (!next.done && next.value.createTime < since) low = next.value.seq;
    else high = middle;
  }
  for await (const message of messagesAfter(list, low, pageSize)) {
    if (message.seq > headSeq || message.createTime >= until) return;
    if (message.createTime >= since) yield message;
  }
}

const pageSize = 200;

async function* messagesAfter(
  list: ListMessages,
  afterSeq: number,
  size: number,
): AsyncGenerator<Message, void> {
  let pageToken = '';
  do {
    const page: Page<Message> = await list({ afterSeq, pageToken, pageSize: size });
    yield* page.items;
    pageToken = page.nextPageToken;
  } while (pageToken !== '');
}
