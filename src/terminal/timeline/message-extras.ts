import { messageStateNote, messageStateText } from '../../client/display-text/message-state-text.js';
import { urgencyNote } from '../../client/display-text/urgency-note.js';
import { teamMentions } from '../../client/markup/team-mentions.js';
import { plainReactions } from '../../client/rules/poll-changes.js';
import { textWith } from '../../model/content/fallback.js';
import type { Quote } from '../../client/conversations/quotes.js';
import { callHint } from '../../client/display-text/call-hint.js';
import { filesText } from '../../client/display-text/files-text.js';
import { withNames, type NameOf } from '../../client/display-text/people-text.js';
import { printable } from '../../client/display-text/printable.js';
import { threadSummary } from '../../client/display-text/thread-summary.js';
import type { Mention } from '../../client/markup/markup-node.js';
import { plainTextOf } from '../../client/markup/plain-text.js';
import type { MessageChange } from '../../client/outbox/outbox-change.js';
import type { FileInfo, Message, MessageExtras, Thread } from '../../client/types.js';
import { cutRow, row, type Row, type Span } from '../render/row.js';
import { cut, wrap } from '../render/text.js';

type QuoteOptions = {
  readonly quotes: ReadonlyMap<number, Quote>;
  readonly nameOf: NameOf;
  /** Whether only the sender of a message is shown. */
  readonly isFolded: (message: Message) => boolean;
  /** Number of the open thread's first message, which its answers do not quote. */
  readonly root: number | undefined;
};

/** What follows the sender's name. Files and the options of a poll have rows of their own. */
export function textOf({ text, withoutText, content }: Message): string {
  if (content?.type === 'poll') return `📊 ${content.question}`;
  return textWith(content, withoutText ? '' : text);
}

/** What stands above a text: what it replies to, or whose it was first. */
export function rowsBefore(
  { replyTo, forwardedFrom }: Pick<Message, 'forwardedFrom'> & MessageExtras,
  { quotes, nameOf, isFolded, root }: QuoteOptions,
  columns: number,
): readonly Row[] {
  const rows: Row[] = [];
  if (forwardedFrom !== undefined) {
    rows.push(
      row(cut(`forwarded from ${printable(forwardedFrom) || 'a deleted account'}`, columns), { dim: true }),
    );
  }
  if (replyTo !== undefined && replyTo !== root) {
    const quote = quotes.get(replyTo);
    const shown = quote && isFolded(quote) ? { ...quote, text: '(blocked)' } : quote;
    const text = quotes.has(replyTo) ? quoteText(shown, nameOf) : '…';
    rows.push(row(cut(`┌ ${text}`, columns), { dim: true }));
  }
  return rows;
}

/** Characters of a quote: more than fit into a row. */
const mostWords = 300;

export function quoteText(quote: Quote, nameOf: NameOf): string {
  if (!quote) return 'not available to you';
  const name = quote.senderDeleted ? '(deleted account)' : withNames(quote, nameOf).sender;
  const text = quote.deleted ? '(deleted)' : plainTextOf(quote.text, mostWords);
  return printable(`${name}${urgencyNote(quote)}${messageStateNote(quote)}: ${text}`);
}

/** The files of a message, or of an unsent one with the part that was sent. */
export function fileRows(
  files: readonly Pick<FileInfo, 'name' | 'size'>[],
  columns: number,
  sentBytes?: number,
): readonly Row[] {
  if (files.length === 0) return [];
  const size = files.reduce((sum, file) => sum + file.size, 0);
  const done = sentBytes === undefined || size === 0 ? '' : ` ${Math.floor((sentBytes / size) * 100)}%`;
  return wrap(printable(filesText(files)) + done, columns).map((line) => row(line));
}

const waitingNotes = {
  edit: 'edit pending',
  react: 'reaction pending',
  vote: 'vote pending',
  delete: 'deletion pending',
};

/** What stands below a text: reactions, own ones underlined, and what was done to it. */
export function rowsAfter(
  message: Message,
  columns: number,
  { isRead, waiting = [] }: { readonly isRead: boolean; readonly waiting?: readonly MessageChange[] },
): readonly Row[] {
  const reactions = plainReactions(message);
  const { editTime, pinned, alsoToGroup } = message;
  const call = callHint(message);
  const notes = [
    ...(call === undefined ? [] : [call]),
    ...(editTime === undefined ? [] : ['edited']),
    ...(pinned ? ['pinned'] : []),
    ...(alsoToGroup ? ['also sent to the channel'] : []),
    ...(isRead ? ['read'] : []),
    ...new Set(waiting.map(({ kind }) => waitingNotes[kind])),
  ];
  if (reactions.length === 0 && notes.length === 0) return [];
  const spans: Span[] = reactions.flatMap(({ emoji, count, own }) => [
    { text: `${emoji} ${count}`, underline: own, bold: own },
    { text: '  ' },
  ]);
  if (notes.length > 0) spans.push({ text: notes.join(', '), dim: true });
  // One row, however many there are.
  return [cutRow(spans, columns)];
}

/** Warns that an encrypted message is unreadable, or may not be what it seems. */
export function encryptionRows(message: Message, columns: number): readonly Row[] {
  const { encryption } = message;
  const text = messageStateText(message) + (encryption === 'locked' ? ' (Ctrl-O, then x)' : '');
  const isMild = encryption === 'pending' || encryption === 'historical';
  return text === ''
    ? []
    : wrap(text, columns).map((line) => row(line, isMild ? { dim: true } : { tone: 'bad' }));
}

/** How a message of somebody else mentions a person: by their own name, by a team, with `@here` or with `@all`. */
export function mentionsOfUser(
  { mentions = [], teams, senderId }: Pick<Message, 'mentions' | 'teams' | 'senderId'>,
  me: string,
): readonly Mention[] {
  if (senderId === me) return [];
  return mentions
    .filter(({ accountId, everyone }) => everyone || accountId === me)
    .flatMap((one) => (one.everyone ? [one] : [one, { ...one, username: 'here' }]))
    .concat(teamMentions(teams, me).filter(({ accountId }) => accountId === me));
}

/** The title of a thread, above its first message. */
export function titleRows({ title }: Pick<MessageExtras, 'title'>, columns: number): readonly Row[] {
  return title
    ? wrap(printable(title), columns).map((line) => row(line, { bold: true, underline: true }))
    : [];
}

/** What a thread has, below its first message. */
export function summaryRows(thread: Thread | undefined, columns: number): readonly Row[] {
  if (!thread || thread.answerCount === 0) return [];
  const isNew = thread.unreadCount > 0;
  const summary = { text: `↳ ${threadSummary(thread)}`, bold: isNew, dim: !isNew };
  return [cutRow([summary, { text: ` · ${printable(thread.lastSenders.join(', '))}`, dim: true }], columns)];
}
