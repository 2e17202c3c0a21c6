import { buttonText } from '../../client/display-text/button-text.js';
import { codeColors } from '../render/code-colors.js';
import { pollRows } from './poll-rows.js';
import { urgentRows } from './urgent-rows.js';
import { isBot, withNames, type NameOf } from '../../client/display-text/people-text.js';
import { printable } from '../../client/display-text/printable.js';
import type { Mention } from '../../client/markup/markup-node.js';
import { parseMarkup, standsAlone } from '../../client/markup/parse-markup.js';
import { changeText } from '../../client/outbox/change-text.js';
import { affects } from '../../client/outbox/outbox-change.js';
import { hasLostUrgency, type ChangeEntry, type OutboxEntry } from '../../client/outbox/outbox-entry.js';
import type { TimelineSnapshot } from '../../client/timeline.js';
import type { Message, Thread } from '../../client/types.js';
import { clockTime, dayName, sameDay } from '../render/dates.js';
import { formattedRows } from '../render/formatted-rows.js';
import { row, rule, type Row, type Span } from '../render/row.js';
import { highlightMatches } from '../render/search-highlights.js';
import { columnsOf, cutName, wrap } from '../render/text.js';
import { eventsText } from './event-text.js';
import {
  encryptionRows,
  fileRows,
  mentionsOfUser,
  rowsAfter,
  rowsBefore,
  summaryRows,
  textOf,
  titleRows,
} from './message-extras.js';

export type BlockOptions = {
  readonly columns: number;
  readonly accountId: string;
  readonly username: string;
  /** The numbers of the first and the last message that were new when the conversation was opened. */
  readonly fresh: { readonly from: number; readonly to: number } | undefined;
  readonly selected: string | undefined;
  /** Words to mark in the texts, as they are shown. Default: none. */
  readonly found?: readonly string[];
  /** Number of the person's last message that the other one has read. Default: none. */
  readonly read?: number | undefined;
  /** Default: by the usernames. */
  readonly nameOf?: NameOf;
  /** Whether only the sender of a message is shown. */
  readonly isFolded?: (message: Message) => boolean;
  /** Number of the root, if the messages are a thread. */
  readonly threadSeq?: number | undefined;
  /** The thread that a message begins. Default: none. */
  readonly threadOf?: (message: Message) => Thread | undefined;
};

type Block = { readonly id: string; readonly build: () => readonly Row[] };

/** Columns before a text: the mark of the selection, the time, a space. */
const indent = 7;
const timeColumns = 5;
/** Events in a row share one line. It ends at multiples of this number, wherever the loaded messages begin. */
const mostEvents = 20;

/** Shown instead of the time. */
const states = { sending: 'send…', waiting: 'wait…', refused: 'error' };

/**
 * The contents of a conversation as blocks of rows: messages with the days between them, then unsent messages. Blocks
 * are built when they are needed. Texts are cached, because wrapping them is slow.
 */
export class MessageBlocks {
  private readonly blocks: Block[] = [];
  private readonly built = new Map<number, readonly Row[]>();
  /** By id. */
  private readonly places = new Map<string, number>();
  /** Index of the first new message; -1 if it is not known. */
  private readonly firstFresh: number = -1;

  constructor(
    private readonly snapshot: TimelineSnapshot,
    private readonly options: BlockOptions,
  ) {
    if (snapshot.left) {
      this.add('top', () => this.left());
      return;
    }
    this.add('top', () => this.top());
    const { messages, pending, hasNewer } = snapshot;
    const { fresh, accountId } = options;
    const isFresh = (message: Message) => {
      const { seq, senderId, event } = message;
      if (fresh === undefined || seq < fresh.from || seq > fresh.to) return false;
      return senderId !== accountId && !event && !this.isFolded(message);
    };
    const first = messages.findIndex(isFresh);
    // Unknown for the oldest loaded message.
    this.firstFresh = first === 0 && snapshot.hasOlder ? -1 : first;
    messages.forEach((message, i) => {
      this.add(idOf(message), () => this.message(message, i));
    });
    if (hasNewer && messages.length > 0)
      this.add('bottom', () => [row('       more messages below…', { dim: true })]);
    else {
      for (const entry of pending) this.add(entry.key, () => this.entry(entry));
      for (const entry of snapshot.changes ?? [])
        if (entry.state === 'refused') this.add(entry.key, () => this.refusedChange(entry));
    }
  }

  private get nameOf(): NameOf {
    return this.options.nameOf ?? (({ username }) => username);
  }

  private get quoteOptions() {
    const isFolded = (message: Message) => this.isFolded(message);
    return { quotes: this.snapshot.quotes, nameOf: this.nameOf, isFolded, root: this.options.threadSeq };
  }

  private isFolded(message: Message): boolean {
    return this.options.isFolded?.(message) ?? false;
  }

  get count(): number {
    return this.blocks.length;
  }

  idAt(index: number): string {
    return this.blocks[index]?.id ?? 'top';
  }

  rowsAt(index: number): readonly Row[] {
    let rows = this.built.get(index);
    if (!rows) {
      rows = this.blocks[index]?.build() ?? [];
      this.built.set(index, rows);
    }
    return rows;
  }

  /** The index of a block. For a message that is gone, the index that it would have; undefined if that is unknown. */
  find(id: string): number | undefined {
    const found = this.places.get(id);
    if (found !== undefined) return found;
    if (!/^\d+$/.test(id)) return undefined;
    const next = this.snapshot.messages.findIndex(({ seq }) => seq >= Number(id));
    return next < 0 ? undefined : next + 1;
  }

  messageOf(id: string): Message | undefined {
    return this.snapshot.messages.find((message) => idOf(message) === id);
  }

  entryOf(id: string): OutboxEntry | undefined {
    return this.snapshot.pending.find(({ key }) => key === id);
  }

  changeOf(id: string): ChangeEntry | undefined {
    return this.snapshot.changes?.find(({ key }) => key === id);
  }

  /** Whether a block is something that the person can act on. */
  isSelectable(id: string): boolean {
    const message = this.messageOf(id);
    return message ? !message.event : (this.entryOf(id) ?? this.changeOf(id)) !== undefined;
  }

  private add(id: string, build: () => readonly Row[]): void {
    this.places.set(id, this.blocks.length);
    this.blocks.push({ id, build });
  }

  private top(): readonly Row[] {
    const { hasOlder, loading, messages, problem, pending } = this.snapshot;
    const { columns } = this.options;
    if (problem) {
      const text = `Can't load messages: ${printable(problem.message)}`;
      return wrap(text, columns - 1).map((line) => row(` ${line}`, { tone: 'bad' }));
    }
    if (!hasOlder || (messages.length === 0 && !loading)) {
      const empty = messages.length === 0 && pending.length === 0;
      return [
        row(empty ? ' No messages yet. Send the first one.' : ' Start of the conversation.', { dim: true }),
      ];
    }
    // Empty while there are older messages, because adding rows here would move the visible ones.
    return messages.length === 0 ? [row(' Loading…', { dim: true })] : [];
  }

  private left(): readonly Row[] {
    const text = "You're no longer in this channel. You left, you were removed, or the channel was deleted.";
    return wrap(text, this.options.columns - 2).map((line) => row(` ${line}`, { bold: true }));
  }

  /** Whether what a message tells stands in the line of the message before it. */
  private isToldBefore(index: number): boolean {
    const { messages } = this.snapshot;
    const [previous, message] = [messages[index - 1], messages[index]];
    if (!previous?.event || !message?.event || message.seq % mostEvents === 0) return false;
    return sameDay(previous.createTime, message.createTime);
  }

  /** What happened in a group, from one message to the next text. */
  private events(from: number): readonly Row[] {
    let to = from + 1;
    while (this.isToldBefore(to)) to += 1;
    const text = eventsText(
      this.snapshot.messages.slice(from, to).map((message) => withNames(message, this.nameOf)),
    );
    return wrap(text, Math.max(8, this.options.columns - indent)).map((line) => row(line, { dim: true }));
  }

  private message(message: Message, index: number): readonly Row[] {
    if (this.isToldBefore(index)) return [];
    const { columns, accountId, selected } = this.options;
    const previous = this.snapshot.messages[index - 1];
    const { createTime, senderId } = message;
    const rows: Row[] = [];
    // It is unknown whether the oldest loaded message is the first one of its day.
    const beginsDay = previous ? !sameDay(previous.createTime, createTime) : !this.snapshot.hasOlder;
    if (beginsDay) {
      rows.push(rule([{ text: dayName(createTime), dim: true }], columns));
    }
    if (index === this.firstFresh) rows.push(rule([{ text: 'new', bold: true }], columns));
    const time = { text: clockTime(createTime), dim: true };
    if (message.event) return [...rows, ...marked(time, this.events(index), ' ')];
    const isFolded = this.isFolded(message);
    const called = isFolded ? [] : mentionsOfUser(message, accountId);
    const mark = selected === idOf(message) ? '▌' : called.length > 0 ? '@' : ' ';
    const name = message.senderDeleted
      ? '(deleted account)'
      : printable(withNames(message, this.nameOf).sender);
    const tone = senderId === accountId ? ('own' as const) : undefined;
    const hidden = message.deleted ? '(deleted)' : isFolded ? '(blocked, press Enter to show)' : undefined;
    const writer = { text: name, bold: hidden === undefined || message.deleted, tone };
    const text = textOf(message);
    const body = this.body(message, writer, hidden ?? text, hidden !== undefined, called);
    const width = Math.max(8, columns - indent);
    const answers = this.options.threadSeq ? [] : summaryRows(this.options.threadOf?.(message), width);
    if (isFolded) return [...rows, ...marked(time, [...body, ...answers], mark)];
    const files = fileRows(message.files ?? [], width);
    const waiting = (this.snapshot.changes ?? []).flatMap(({ change, state }) =>
      state !== 'refused' && affects(change, message) ? change : [],
    );
    const after = rowsAfter(message, width, { isRead: message.seq === this.options.read, waiting });
    const before = [...titleRows(message, width), ...rowsBefore(message, this.quoteOptions, width)];
    const poll = message.content?.type === 'poll' && !message.deleted ? pollRows(message.content, width) : [];
    const buttons =
      message.content?.type === 'buttons' && !message.deleted
        ? wrap(message.content.buttons.map(buttonText).join(' '), width).map((line) => row(line))
        : [];
    const whole = text === '' ? joined(body, files, width) : [...body, ...poll, ...files];
    // The name of the sender stands before the text.
    const content = highlightMatches(whole, this.options.found ?? [], name.length + 1);
    return [
      ...rows,
      ...marked(
        time,
        [
          ...before,
          ...content,
          ...encryptionRows(message, width),
          ...buttons,
          ...urgentRows(message, width),
          ...after,
          ...answers,
        ],
        mark,
      ),
    ];
  }

  private refusedChange({ key, change, problem }: ChangeEntry): readonly Row[] {
    const { selected, columns } = this.options;
    const lines = (text: string) => wrap(printable(text, true), Math.max(8, columns - indent));
    const why = `Not saved: ${problem?.message ?? ''} Choose this line and press Enter to review.`;
    const rows = [
      ...lines(`Your ${changeText(change)}`).map((line) => row(line)),
      ...lines(why).map((line) => row(line, { tone: 'bad' })),
    ];
    return marked({ text: states.refused, tone: 'bad' }, rows, selected === key ? '▌' : ' ');
  }

  private entry(entry: OutboxEntry): readonly Row[] {
    const { selected, columns } = this.options;
    const isRefused = entry.state === 'refused';
    const time: Span = {
      text: states[entry.state],
      ...(isRefused ? { tone: 'bad', bold: true } : { dim: true }),
    };
    const name = { text: printable(this.nameOf(this.options)), bold: true, tone: 'own' } as const;
    const body = this.body(entry, name, entry.text, false);
    const width = Math.max(8, columns - indent);
    const before = [...titleRows(entry, width), ...rowsBefore(entry, this.quoteOptions, width)];
    const files = fileRows(entry.files ?? [], width, entry.sentBytes);
    const content = entry.text === '' ? joined(body, files, width) : [...body, ...files];
    const urgency = entry.content?.type === 'urgent' ? [row('! urgent', { dim: true })] : [];
    const notes = entry.followsUrgent
      ? wrap('Urgent message sent. Its files are sent separately.', width)
      : [];
    const after = [...urgency, ...notes.map((line) => row(line, { dim: true }))];
    const rows = marked(time, [...before, ...content, ...after], selected === entry.key ? '▌' : ' ');
    if (!entry.problem || (entry.state === 'sending' && !isRefused)) return rows;
    const { message } = entry.problem;
    const why = hasLostUrgency(entry) ? message : `${isRefused ? 'Not sent' : 'Waiting'}: ${message}`;
    const reasons = wrap(printable(why), columns - indent);
    const look = isRefused ? ({ tone: 'bad' } as const) : { dim: true };
    return [...rows, ...reasons.map((line) => row(' '.repeat(indent) + line, look))];
  }

  /** The rows of a text that follows its writer's name. */
  private body(
    owner: object,
    name: Span,
    text: string,
    dim: boolean,
    called: readonly Mention[] = [],
  ): readonly Row[] {
    const columns = Math.max(8, this.options.columns - indent);
    const key = `${columns}\0${codeColors.isLoaded}\0${name.text}\0${dim ? text : ''}`;
    const kept = bodies.get(owner);
    if (kept?.key === key) return kept.rows;
    const head = `${name.text}: `;
    // What is shown instead of a text has no formatting.
    const pieces = dim ? [{ kind: 'text', text } as const] : parseMarkup(text, called);
    const rows =
      columnsOf(head) > columns / 2 || standsAlone(pieces[0])
        ? [
            [{ ...name, text: `${isBot(name.text) ? cutName(name.text, columns - 1) : name.text}:` }],
            ...formattedRows(pieces, columns, { dim }),
          ]
        : formattedRows(pieces, columns, { dim }, [name, { text: ': ', dim }]);
    bodies.set(owner, { key, rows });
    return rows;
  }
}

/** Messages and entries are immutable, so they can be keys of the cache. */
const bodies = new WeakMap<object, { readonly key: string; readonly rows: readonly Row[] }>();

function idOf({ seq }: Message): string {
  return String(seq);
}

/** The rows of a name with files after it: in one row, if they fit. */
function joined(name: readonly Row[], files: readonly Row[], columns: number): readonly Row[] {
  const [first = [], ...others] = [...name, ...files];
  const row = [...first, ...others.flat()];
  const isShort = row.reduce((sum, { text }) => sum + columnsOf(text), 0) <= columns;
  return isShort ? [row] : [...name, ...files];
}

/** The rows of a text with the time before them, and a mark: '▌' on each if they are selected, '@' on the first one. */
function marked(time: Span, body: readonly Row[], sign: '▌' | '@' | ' '): readonly Row[] {
  const isSelected = sign === '▌';
  return body.map((spans, i) => {
    const before: Span = i === 0 ? time : { text: ' '.repeat(timeColumns) };
    const mark: Span = { text: i === 0 || isSelected ? sign : ' ', bold: true };
    return [mark, isSelected ? { ...before, inverse: i === 0, dim: false } : before, { text: ' ' }, ...spans];
  });
}
