import { buttonText } from '../../client/display-text/button-text.js';
import { urgentSummary } from '../../client-node/urgent-text.js';
import { messageStateText } from '../../client/display-text/message-state-text.js';
import { plainReactions } from '../../client/rules/poll-changes.js';
import { isEncrypted } from '../../model/content/encryption.js';
import { textWith } from '../../model/content/fallback.js';
import { fieldValue } from '../../platform/time/device-clock.js';
import { pollLines } from './poll-lines.js';
import { callHint } from '../../client/display-text/call-hint.js';
import { filesText } from '../../client/display-text/files-text.js';
import { groupEventText } from '../../client/display-text/group-event-text.js';
import { printableLines } from '../../client/display-text/printable-lines.js';
import { printable } from '../../client/display-text/printable.js';
import type { Message, ReportedMessage, Time } from '../../client/types.js';

// Formats for people.

/** YYYY-MM-DD HH:MM, in the local time zone. */
export function localTime(time: Time): string {
  return fieldValue(time).replace('T', ' ');
}

export function sentLine({ seq, conversationId }: Message): string {
  if (isEncrypted(conversationId)) return `Sent encrypted message ${seq}.`;
  return `Sent message ${seq}.`;
}

/** `group`: its name, if the lines around are from other conversations. */
export function messageLine(message: Message, group?: string): string {
  const number = String(message.seq).padStart(5);
  const place = group === undefined ? '' : `${printable(group)} `;
  const head = `${number}  ${localTime(message.createTime)}  ${place}`;
  if (message.event) return `${head}${printable(groupEventText(message, message.event))}`;
  const sender = message.senderDeleted ? '(deleted account)' : printable(message.sender);
  const [first = '', ...rest] = message.deleted ? ['(deleted)'] : partsOf(message);
  const { content } = message;
  const urgency =
    content?.type === 'urgent' && !message.deleted ? ` (urgent, ${urgentSummary(content)})` : '';
  const state = messageStateText(message);
  const warning = state === '' ? '' : ` [${state}]`;
  return [`${head}${sender}${urgency}${warning}: ${first}`, ...rest.map((line) => `       ${line}`)].join(
    '\n',
  );
}

/** The text, then a line for each option of a poll, each button, and the files. */
function partsOf({ text, withoutText, content, files = [] }: Message): readonly string[] {
  if (content?.type === 'poll') return pollLines(content);
  const isOnlyFiles = files.length > 0 && (withoutText ?? text === '');
  return [
    ...(isOnlyFiles ? [] : [printableLines(textWith(content, text))]),
    ...(content?.type === 'buttons' ? content.buttons.map(buttonText) : []),
    ...(files.length > 0 ? [printable(filesText(files))] : []),
  ];
}

/** Below a reported message: who has reported it, and why. */
export function reportLines(reports: ReportedMessage['reports']): readonly string[] {
  return reports.map(({ reporter, reason }) => {
    const who = reporter.deleted ? 'a deleted account' : printable(reporter.username);
    return `       reported by ${who}${reason === '' ? '' : `: ${printable(reason)}`}`;
  });
}

/**
 * A line below a message, or undefined. It always names the thread of a reply and the author of a forwarded text, as the
 * message would mislead without them. `changes`: also what it replies to, and what has become of it. `inThread`: the lines
 * around are of its thread.
 */
export function lineBelow(
  message: Message,
  { changes, inThread = false }: { readonly changes: boolean; readonly inThread?: boolean },
): string | undefined {
  const { replyTo, forwardedFrom, editTime, pinned, threadSeq, title } = message;
  const thread = threadSeq === undefined || inThread ? [] : [`in thread ${threadSeq}`];
  const forwarded =
    forwardedFrom === undefined ? [] : [`forwarded from ${printable(forwardedFrom || '(deleted account)')}`];
  if (!changes) return inBrackets([...thread, ...forwarded]);
  const call = callHint(message);
  return inBrackets([
    ...(call === undefined ? [] : [call]),
    ...(title === undefined ? [] : [`title: ${printable(title)}`]),
    ...thread,
    ...(replyTo === undefined || replyTo === threadSeq ? [] : [`replies to ${replyTo}`]),
    ...forwarded,
    ...(editTime === undefined ? [] : [`edited ${localTime(editTime)}`]),
    ...(pinned ? ['pinned'] : []),
    ...plainReactions(message).map(({ emoji, count }) => `${printable(emoji)} ${count}`),
  ]);
}

function inBrackets(parts: readonly string[]): string | undefined {
  return parts.length === 0 ? undefined : `       (${parts.join(', ')})`;
}

/** Cuts a text to so many letters, including their accents. */
export function shortened(text: string, length: number): string {
  if (text.length <= length) return text;
  const letters = new Intl.Segmenter(undefined, { granularity: 'grapheme' });
  // A letter has few code units, so the start of a long text is enough.
  const shown = Array.from(letters.segment(text.slice(0, length * 20)), ({ segment }) => segment);
  return shown.length <= length ? text : `${shown.slice(0, length - 1).join('')}…`;
}

/** Columns as wide as their widest cell. */
export function table(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => row[i]?.length ?? 0)));
  return rows
    .map((row) =>
      row
        .map((cell, i) => cell.padEnd(widths[i] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}
