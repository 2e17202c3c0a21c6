import { literal, withEscapes } from '../../../model/markup/literal-text.js';
import { durationInWords } from '../../../platform/time/time-units.js';
import { fitText } from '../../integrations/bots/payloads/fit-text.js';
import type { Condition } from './health.js';

const headings = { critical: '🔴 Critical:', warning: '🟡 Warning:' } as const;

/** A heading and the problem on the first line, and the remedy on the second. */
export function conditionText({ severity, message, remedy }: Condition): string {
  return fitText(`${headings[severity]} ${plain(message)}\n${plain(remedy)}`);
}

/** `before`: the text from `conditionText`. `duration`: in milliseconds. */
export function resolvedText(before: string, duration: number): string {
  const [line = ''] = before.split('\n');
  return fitText(line.replace(/^(?:[^:]*:)?/, `🟢 Resolved after ${durationText(duration)}:`));
}

/** For a condition whose message was deleted, for example by retention. */
export const resolvedWithoutText = '🟢 Resolved: A problem has ended. Its original message was deleted.';

export function testText(requester: string): string {
  return `🔔 Test: ${plain(requester)} sent this alert to check who gets paged. Nothing is wrong. Acknowledge it to stop the page.`;
}

function plain(text: string): string {
  return withEscapes(literal(text.replace(/\s+/g, ' ')));
}

function durationText(milliseconds: number): string {
  const minutes = Math.max(1, Math.round(milliseconds / 60_000));
  return durationInWords(minutes * 60);
}
