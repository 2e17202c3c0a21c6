import type { Time } from '../../../chat/context/types.js';
import type { OwnGroup } from '../../../chat/membership/own-groups.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { latestFirst } from '../../../chat/tables/latest-first.js';
import { tables } from '../../../chat/tables/tables.js';
import type { ThreadScope } from '../../../chat/threads/thread-reader.js';
import { followedThreads } from '../../../chat/threads/thread-scans.js';
import { isAmongRecipients, type ActivityReader, type Examined } from './activity-reader.js';

/** Number of cursors that advance together, and of the rows that each reads at first and at most. */
const together = 32;
const firstRows = 2;
const maxRows = 64;
/** Rows of recipients are sorted out without their messages, and most can be for other people. */
const maxAlertRows = 256;

/** Number of sources whose time is looked up together. */
const datedTogether = 128;

/** `bound`: nothing that the cursor has yet to read is later. */
type Bounded = { readonly id: string; readonly bound: Time };
/** `of`: the mentioned or alerted number, or the thread's root. Has yet to read from <= seq < to. */
type MessageCursor = Bounded & {
  readonly type: 'mentions' | 'alerts' | 'replies';
  readonly of: number;
  readonly from: number;
  readonly to: number;
  readonly limit: number;
};
/** Has yet to read the followed threads with after < turn <= upTo. */
type ThreadCursor = Bounded & { readonly type: 'threads'; readonly after: number; readonly upTo: number };

type Cursor = MessageCursor | ThreadCursor;
/**
 * A group's mentions, alerts or threads, bounded only by its last message. Their own latest time takes far fewer reads than
 * their cursors do, and shows that most of them are too old for the page. `seq`: the last mention. `alerts` and `threads`:
 * their newest row names the last message.
 */
type Source = Bounded & {
  readonly cursors: readonly Cursor[];
  readonly seq?: number;
  readonly alerts?: ReturnType<typeof tables.urgentRecipients.range>;
  readonly threads?: ReturnType<typeof tables.activity.range>;
};

/** Walks back in time through a person's mentions, alerts and followed threads in all groups, only as far as needed. */
export class RowCursors {
  private sources: Source[] = [];
  private cursors: Cursor[] = [];
  /** The threads that have had a cursor. */
  private readonly opened = new Set<string>();

  get size(): number {
    return 3 * this.sources.length + this.cursors.length + this.opened.size;
  }

  addMentions({ id, access: { head, self, readable } }: OwnGroup): void {
    const [from, to] = [readable[0] ?? Infinity, head.lastMention + 1];
    if (from >= to) return;
    const bound = head.lastTime;
    const cursors = [self, 0].map((of): Cursor => ({
      type: 'mentions',
      id,
      of,
      from,
      to,
      bound,
      limit: firstRows,
    }));
    this.sources.push({ id, bound, cursors, seq: head.lastMention });
  }

  /** Adds the urgent messages. */
  addAlerts({ id, access: { head, self, readable } }: OwnGroup): void {
    const [from, to] = [readable[0] ?? Infinity, head.seq + 1];
    if (from >= to) return;
    const bound = head.lastTime;
    const cursor: Cursor = { type: 'alerts', id, of: self, from, to, bound, limit: firstRows };
    const alerts = tables.urgentRecipients.between([id, from], [id, to]);
    this.sources.push({ id, bound, alerts, cursors: [cursor] });
  }

  /** Adds the threads with activity since a turn. */
  addThreads({ id, access: { head } }: ThreadScope, after: number): void {
    const { threadTurn: upTo, lastTime: bound } = head;
    if (upTo <= after) return;
    const threads = tables.activity.between([id, latestFirst(upTo)], [id, latestFirst(after)]);
    this.sources.push({ id, bound, threads, cursors: [{ type: 'threads', id, after, upTo, bound }] });
  }

  /** Reads further messages. Undefined if all from `time` on have been read. */
  async advance(reader: ActivityReader, time: Time): Promise<readonly Examined[] | undefined> {
    const due = latest(this.cursors, time, together);
    const sources = latest(this.sources, due[together - 1]?.bound ?? time, datedTogether);
    if (sources.length > 0) {
      await this.openSources(reader, sources);
      return [];
    }
    if (due.length === 0) return undefined;
    this.cursors = this.cursors.filter((cursor) => !due.includes(cursor));
    const threads = due.filter((cursor) => cursor.type === 'threads');
    await Promise.all(threads.map(async (cursor) => this.openThreads(reader, cursor)));
    return this.readMessages(
      reader,
      due.filter((cursor) => cursor.type !== 'threads'),
    );
  }

  private async openSources(reader: ActivityReader, due: readonly Source[]): Promise<void> {
    this.sources = this.sources.filter((source) => !due.includes(source));
    const newest = await read(
      reader.store,
      due.map(({ alerts, threads }) => [alerts?.last(1), threads?.first(1)] as const),
    );
    const sources = due.flatMap((source, i) => {
      const [alerts, threads] = newest[i] ?? [];
      const seq = source.seq ?? alerts?.[0]?.parts[1] ?? threads?.[0]?.record.seq;
      return seq === undefined ? [] : [{ ...source, seq }];
    });
    const messages = await reader.read(sources);
    sources.forEach((source, i) => {
      const bound = messages[i]?.record.createTime ?? source.bound;
      for (const cursor of source.cursors) this.cursors.push({ ...cursor, bound });
    });
  }

  private async readMessages(
    reader: ActivityReader,
    due: readonly MessageCursor[],
  ): Promise<readonly Examined[]> {
    const rows = await read(
      reader.store,
      due.map((cursor) => rangeOf(cursor).last(cursor.limit)),
    );
    const candidates = due.flatMap((cursor, i) => {
      const { id, type, limit } = cursor;
      const own = reader.groups.get(id);
      // The last row's message gives the new bound, and its other rows may be beyond the limit.
      const wanted = (rows[i] ?? []).filter(
        (row, at) => type !== 'alerts' || at === limit - 1 || (own && isAmongRecipients(own, row)),
      );
      return wanted.map((row) => ({ id, seq: seqOf(cursor, row) }));
    });
    const examined = await reader.examine(candidates);
    due.forEach((cursor, i) => {
      const last = rows[i]?.[cursor.limit - 1];
      const to = last ? seqOf(cursor, last) : 0;
      if (to <= cursor.from) return;
      const bound = examined.find(({ id, seq }) => seq === to && id === cursor.id)?.time ?? cursor.bound;
      const limit = Math.min(2 * cursor.limit, cursor.type === 'alerts' ? maxAlertRows : maxRows);
      this.cursors.push({ ...cursor, bound, to, limit });
    });
    return examined;
  }

  private async openThreads(reader: ActivityReader, cursor: ThreadCursor): Promise<void> {
    const { id } = cursor;
    const own = reader.conversations.get(id);
    if (!own) return;
    for await (const threads of followedThreads(reader.threadsIn(own), cursor)) {
      for (const { root, row } of threads) {
        const [name, from, to] = [`${id} ${root}`, root + 1, (row.tail.at(-1) ?? 0) + 1];
        if (from >= to || this.opened.has(name)) continue;
        this.opened.add(name);
        this.cursors.push({ type: 'replies', id, of: root, from, to, bound: row.lastTime, limit: firstRows });
      }
      const last = threads.at(-1)?.row;
      if (!last) continue;
      if (last.turn - 1 > cursor.after)
        this.cursors.push({ ...cursor, upTo: last.turn - 1, bound: last.time });
      return;
    }
  }
}

function latest<T extends Bounded>(all: readonly T[], since: Time, count: number): readonly T[] {
  return all
    .filter(({ bound }) => bound >= since)
    .sort((a, b) => b.bound - a.bound)
    .slice(0, count);
}

function rangeOf({ type, id, of, from, to }: MessageCursor) {
  if (type === 'alerts') return tables.urgentRecipients.between([id, from], [id, to]);
  return (type === 'mentions' ? tables.mention : tables.answer).between([id, of, from], [id, of, to]);
}

function seqOf({ type }: MessageCursor, { parts }: { readonly parts: readonly unknown[] }): number {
  return Number(parts[type === 'alerts' ? 1 : 2]);
}
