import { circleOf } from '../../../../model/slack/colours.js';
import type { PayloadPart } from '../../../../model/slack/payload-part.js';
import { singleAlert } from '../../../paging/alerts/alert-event.js';
import type { IncomingPost } from './incoming-post.js';

/** Number of characters of a title or text that are searched. */
const maxSearched = 20_000;

/** A request in Slack's format, as the adapters of monitoring tools see it. Reading it refuses nothing. */
export type ToolRequest = {
  readonly payload: PayloadPart;
  /** Its first attachment; empty if it has none. */
  readonly card: PayloadPart;
  /** The monitoring tool that the User-Agent header names; '': none. */
  readonly sender: string;
};

/** What an adapter has found out. Without `event`, nothing in the request identifies an alert. Undefined: it isn't from this tool. */
export type Reading = Pick<IncomingPost, 'event' | 'alerts' | 'isComment'> | undefined;

/** An alert whose key is a guess, or whose tool doesn't retry a lost recovery. */
export function uncertainAlert(key: string, hasRecovered: boolean): NonNullable<Reading> {
  return { event: { ...singleAlert(key, hasRecovered), isUncertain: true } };
}

/** A comment or image that a tool posts in the thread of an alert. It gets its own message and pages nobody. */
export function threadNote(payload: PayloadPart, content: string): Reading {
  const key = `note ${payload.text('thread_ts')} ${content}`;
  // With an ID, a copy of the note is never announced as an alert that fires again.
  return { event: { action: 'trigger', key, ids: [key] }, isComment: true };
}

export function isGreen(card: PayloadPart): boolean {
  return circleOf(card.text('color')) === '🟢';
}

/** The start of a field, with the spaces at its ends. */
export function startOf(part: PayloadPart, name: string): string {
  return part.exact(name).slice(0, maxSearched);
}
