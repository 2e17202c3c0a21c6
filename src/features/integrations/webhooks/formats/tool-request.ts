import { circleOf } from '../../../../model/slack/colours.js';
import type { PayloadPart } from '../../../../model/slack/payload-part.js';
import type { Alert } from '../../../paging/alerts/alert-event.js';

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

/** `unkeyed`: the tool has sent the request, but nothing in it identifies an alert. Undefined: it is not from this tool. */
export type Reading = Alert | 'unkeyed' | undefined;

/** One alert, as opposed to a group. */
export function singleAlert(subject: string, resolved: boolean): Alert {
  return { subject, labels: [], resolved, count: resolved ? 0 : 1, ids: [] };
}

/** A comment or image that a tool posts in the thread of an alert. It gets its own message and pages nobody. */
export function threadNote(payload: PayloadPart, content: string): Alert {
  const subject = `note ${payload.text('thread_ts')} ${content}`;
  // With an id, a copy of the note is never announced as an alert that fires again.
  return { ...singleAlert(subject, false), ids: [subject], quiet: true };
}

export function isGreen(card: PayloadPart): boolean {
  return circleOf(card.text('color')) === '🟢';
}

/** The start of a field, with the spaces at its ends. */
export function startOf(part: PayloadPart, name: string): string {
  return part.exact(name).slice(0, maxSearched);
}
