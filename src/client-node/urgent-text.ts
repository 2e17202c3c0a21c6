import type { ChatClient } from '../client/chat-client.js';
import { ClientError } from '../client/client-error.js';
import { printable } from '../client/display-text/printable.js';
import { timelineText, withheldNote } from '../client/display-text/timeline-text.js';
import {
  UrgentClient,
  type Urgent,
  type UrgentReach,
  type UrgentRecipient,
  type UrgentTarget,
  type UrgentTimeline,
} from '../client/rpc/urgent-client.js';
import type { Time } from '../client/types.js';

// Urgent messages in the words of the command line and the terminal.

const reachTexts: Readonly<Record<UrgentReach, string>> = {
  push: 'gets push notifications',
  contact: 'has a contact method',
  connected: 'connected, without push notifications',
  quietHours: 'in quiet hours',
  noDevice: 'no device',
};
const mostNamed = 20;

export function urgentSummary(urgent: Urgent): string {
  return `${stateText(urgent)}${urgent.reachedNobody ? ', reached nobody' : ''}`;
}

function stateText({ mode, state, endedBy, snoozed, addressedCount, acknowledgedCount }: Urgent): string {
  const count = `${acknowledgedCount} of ${addressedCount}`;
  const hasCount = mode === 'each' && addressedCount > 0;
  if (state === 'open') return hasCount ? `${count} acknowledged so far` : 'not acknowledged yet';
  if (state === 'acknowledged' && hasCount) return `acknowledged by ${count}`;
  const end = snoozed ? 'snoozed' : state;
  return endedBy === undefined ? end : `${end} by ${printable(endedBy)}`;
}

export function recipientLine(recipient: UrgentRecipient, timeText: (time: Time) => string): string {
  const { username, step, asOwner, addedLater, acknowledgeTime, reach } = recipient;
  const state =
    acknowledgeTime === undefined
      ? `not acknowledged${reach ? `, ${reachTexts[reach]}` : ''}`
      : `acknowledged ${timeText(acknowledgeTime)}`;
  const since = asOwner ? ' (as an owner)' : step > 0 && !addedLater ? ` (step ${step})` : '';
  return `${printable(username) || '(deleted account)'}${since}: ${state}`;
}

/** With a heading. No lines if nothing is recorded. */
export function timelineLines(timeline: UrgentTimeline, timeText: (time: Time) => string): readonly string[] {
  const lines = timeline.entries.map((entry) => {
    const { stage, what, recipient } = timelineText(entry, timeText);
    return `  ${timeText(entry.time)}  ${stage.padEnd(8)}  ${recipient ? `${printable(recipient)}, ` : ''}${printable(what)}`;
  });
  return lines.length === 0
    ? []
    : ['Timeline:', ...lines, ...(timeline.deliveriesWithheld ? [withheldNote] : [])];
}

/** Whom a sent message does not notify now. Undefined if no server tells, which must not look like a failed send. */
export async function findUnreachable(
  client: ChatClient,
  target: UrgentTarget,
): Promise<readonly UrgentRecipient[] | undefined> {
  try {
    const { recipients } = await UrgentClient.of(client).get(target);
    return recipients.filter(
      ({ reach, acknowledgeTime }) =>
        acknowledgeTime === undefined && (reach === 'noDevice' || reach === 'quietHours'),
    );
  } catch (error) {
    if (error instanceof ClientError) return undefined;
    throw error;
  }
}

/** Undefined if everybody can be reached. */
export function unreachableNote(people: readonly UrgentRecipient[] | undefined): string | undefined {
  if (!people) return "Couldn't check who can be reached.";
  if (people.length === 0) return undefined;
  const names = people
    .slice(0, mostNamed)
    .map(({ username, reach = 'noDevice' }) => `${printable(username)} (${reachTexts[reach]})`);
  const more = people.length > mostNamed ? `, and ${people.length - mostNamed} more` : '';
  return `Can't be reached right now: ${names.join(', ')}${more}.`;
}
