import { hasLostUrgency, type OutboxEntry } from '../../../../src/client/outbox/outbox-entry.js';
import type { Message, Time } from '../../../../src/client/types.js';
import { localDate } from '../../../../src/platform/time/device-clock.js';
import { isSameDay } from '../../ui/time/times.js';

/** Whether a message begins or ends a run: consecutive messages of one sender, which are shown together. */
export type RunPosition = { readonly first: boolean; readonly last: boolean };

export type Row =
  | { readonly kind: 'day'; readonly key: string; readonly time: Time }
  /** The line above the first message that was unread when the conversation was opened. */
  | { readonly kind: 'new'; readonly key: string }
  /** Events in a group between two messages. */
  | { readonly kind: 'events'; readonly key: string; readonly messages: readonly Message[] }
  /** Consecutive messages from blocked people, or deleted ones. */
  | { readonly kind: 'folded'; readonly key: string; readonly messages: readonly Message[] }
  | { readonly kind: 'message'; readonly key: string; readonly message: Message; readonly place: RunPosition }
  | {
      readonly kind: 'pending';
      readonly key: string;
      readonly entry: OutboxEntry;
      readonly place: RunPosition;
    };

/** Maximum number of milliseconds between messages that are shown together. */
const closely = 5 * 60_000;

/** Number of deleted messages in a row from which they are folded. */
export const minFoldedDeletions = 3;

type Line = { readonly message: Message } | { readonly entry: OutboxEntry };

export type RowsInput = {
  readonly messages: readonly Message[];
  /** Older messages may exist before the first one. */
  readonly hasOlder: boolean;
  readonly pending: readonly OutboxEntry[];
  /** The user's account id. */
  readonly accountId: string;
  /** Messages from others after this number are new. Undefined if none are. */
  readonly newAfter: number | undefined;
  /** A day that needs no row if the messages begin on it. */
  readonly impliedDay?: Time | undefined;
  readonly isFolded?: (message: Message) => boolean;
  /** Whether a message is deleted, and needs no row of its own if its neighbours are too. */
  readonly isGone?: (message: Message) => boolean;
};

/** The rows of a conversation from top to bottom. A row keeps its key when others change. */
export function rowsOf(input: RowsInput): readonly Row[] {
  const { messages, hasOlder, pending, accountId, newAfter, isFolded, isGone } = input;
  const rows: Row[] = [];
  const gone = new Set<Message | undefined>();
  const standsAside = (message: Message) =>
    message.event !== undefined || isFolded?.(message) === true || gone.has(message);
  const isAside = (line: Line | undefined) =>
    line !== undefined && 'message' in line && standsAside(line.message);
  // If new messages may exist before the loaded ones, the first new one is unknown.
  const reached = !hasOlder || (messages[0]?.seq ?? 0) <= (newAfter ?? 0) + 1;
  const firstNew = messages.find(
    (message) =>
      newAfter !== undefined &&
      reached &&
      message.seq > newAfter &&
      message.senderId !== accountId &&
      !standsAside(message),
  );
  let run: Message[] = [];
  for (const message of messages) {
    if (message === firstNew) run = [];
    if (standsAside(message) || !isGone?.(message)) run = [];
    else if (run.push(message) >= minFoldedDeletions)
      for (const one of run.slice(-minFoldedDeletions)) gone.add(one);
  }
  const lines = [
    ...messages.map((message) => ({
      message,
      senderId: message.senderId,
      time: message.createTime,
      kind: kindOf(message),
    })),
    ...pending.map((entry) => ({ entry, senderId: accountId, time: entry.addTime, kind: kindOf(entry) })),
  ];
  // If the clock of this computer is slow, unsent messages must not seem older than the ones before them.
  let latest = 0;
  const times = lines.map(({ time }) => (latest = Math.max(latest, time)));
  const belongs = (at: number) => {
    const [before, line] = [lines[at - 1], lines[at]];
    const [then, now] = [times[at - 1] ?? 0, times[at] ?? 0];
    const divided = line !== undefined && 'message' in line && line.message === firstNew;
    return (
      before?.senderId === line?.senderId &&
      before?.kind === line?.kind &&
      now - then < closely &&
      isSameDay(then, now) &&
      !divided &&
      !isAside(before) &&
      !isAside(line) &&
      at > 0
    );
  };
  let day = input.impliedDay;
  lines.forEach((line, at) => {
    const time = times[at] ?? line.time;
    // Deleted messages are folded across days, or the days would remain as a wall.
    const goesOn = gone.has(messages[at]) && gone.has(messages[at - 1]);
    if (day === undefined || !(goesOn || isSameDay(day, time))) {
      day = time;
      // The key of a day row contains only the day, so that the row moves up when older messages of the day
      // are loaded.
      rows.push({ kind: 'day', key: `day ${dayKey(time)}`, time });
    }
    const place = { first: !belongs(at), last: at + 1 === lines.length || !belongs(at + 1) };
    if (!('message' in line)) {
      const { entry } = line;
      // Such an entry stays beside its stored message.
      const prefix = hasLostUrgency(entry) ? 'refused' : 'message';
      rows.push({ kind: 'pending', key: `${prefix} ${entry.clientMessageId} ${accountId}`, entry, place });
      return;
    }
    const { message } = line;
    if (message === firstNew) rows.push({ kind: 'new', key: 'new' });
    if (standsAside(message)) {
      const kind = message.event ? 'events' : 'folded';
      const last = rows.at(-1);
      if (last?.kind === kind && gone.has(last.messages[0]) === gone.has(message))
        rows[rows.length - 1] = { ...last, messages: [...last.messages, message] };
      else rows.push({ kind, key: `${kind} ${message.seq}`, messages: [message] });
      return;
    }
    const key = `message ${message.clientMessageId} ${message.senderId}`;
    rows.push({ kind: 'message', key, message, place });
  });
  return rows;
}

/** A topic, a call or an urgent message stands by itself, and answers apart from their root. */
function kindOf({
  title,
  content,
  threadSeq,
  clientMessageId,
}: Message | OutboxEntry): string | number | undefined {
  return title || content?.type === 'urgent' || content?.type === 'call' ? clientMessageId : threadSeq;
}

/** Takes each row that has not changed from `before`, so that it need not be rendered again. */
export function withSame(rows: readonly Row[], before: readonly Row[]): readonly Row[] {
  const known = new Map(before.map((row) => [row.key, row]));
  return rows.map((row) => {
    const old = known.get(row.key);
    return old && isSame(row, old) ? old : row;
  });
}

function isSame(one: Row, other: Row): boolean {
  if (one.kind === 'message' && other.kind === 'message')
    return one.message === other.message && isSamePlace(one.place, other.place);
  if (one.kind === 'pending' && other.kind === 'pending')
    return one.entry === other.entry && isSamePlace(one.place, other.place);
  if (one.kind === 'day' && other.kind === 'day') return one.time === other.time;
  if ('messages' in one && 'messages' in other && one.kind === other.kind)
    return (
      one.messages.length === other.messages.length &&
      one.messages.every((message, at) => message === other.messages[at])
    );
  return one.kind === 'new' && other.kind === 'new';
}

function isSamePlace(one: RunPosition, other: RunPosition): boolean {
  return one.first === other.first && one.last === other.last;
}

function dayKey(time: Time): string {
  const day = localDate(time);
  return `${day.getUTCFullYear()}-${day.getUTCMonth()}-${day.getUTCDate()}`;
}
