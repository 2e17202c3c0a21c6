import { decodeKey } from '../../storage/kv/key-codec.js';
import type { KeyRange } from '../../storage/kv/store.js';
import type { Time } from '../context/types.js';
import type { OwnGroup } from '../membership/own-groups.js';
import { threadRecords } from '../records/thread-records.js';
import { readAll } from '../store-access/read-all.js';
import { mentionRange } from '../store-keys/keys.js';
import { threadKeys } from '../store-keys/thread-keys.js';
import { followedThreads } from '../threads/thread-scans.js';
import type { ActivityReader, Examined } from './activity-reader.js';

/** Number of cursors that advance together, and of the rows that each reads at first and at most. */
const together = 32;
const firstRows = 2;
const maxRows = 64;

/** Number of sources whose time is looked up together. */
const datedTogether = 128;

/** `bound`: nothing that the cursor has yet to read is later. */
type Bounded = { readonly id: string; readonly bound: Time };
/** `of`: the mentioned number, or the thread's root. Has yet to read from <= seq < to. */
type MessageCursor = Bounded & {
  readonly type: 'mentions' | 'replies';
  readonly of: number;
  readonly from: number;
  readonly to: number;
  readonly limit: number;
};
/** Has yet to read the followed threads with after < turn <= upTo. */
type ThreadCursor = Bounded & { readonly type: 'threads'; readonly after: number; readonly upTo: number };

type Cursor = MessageCursor | ThreadCursor;
/**
 * A group's mentions or threads, bounded only by its last message. Their own latest time takes far fewer reads than their
 * cursors do, and shows that most of them are too old for the page. `seq`: the last mention.
 */
type Source = Bounded & { readonly cursors: readonly Cursor[] } & (
    | { readonly seq: number }
    | { readonly activities: KeyRange }
  );

/** Walks back in time through a person's mentions and followed threads in all groups, only as far as needed. */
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

  /** Adds the threads with activity since a turn. */
  addThreads({ id, access: { head } }: OwnGroup, after: number): void {
    const { threadTurn: upTo, lastTime: bound } = head;
    if (upTo <= after) return;
    const activities = threadKeys.activities(id, after, upTo);
    this.sources.push({ id, bound, activities, cursors: [{ type: 'threads', id, after, upTo, bound }] });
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
    const threads = due.filter((source) => 'activities' in source);
    const rows = await readAll(
      reader.parts.store,
      threads.map(({ activities }) => ({ ...activities, limit: 1 })),
    );
    const sources = [
      ...due.filter((source) => 'seq' in source),
      ...threads.flatMap(({ id, bound, cursors }, i) =>
        (rows[i] ?? []).map(({ value }) => ({
          id,
          bound,
          cursors,
          seq: threadRecords.activity.decode(value).seq,
        })),
      ),
    ];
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
    const rows = await readAll(
      reader.parts.store,
      due.map((cursor) => ({ ...rangeOf(cursor), limit: cursor.limit, reverse: true })),
    );
    const candidates = due.map(({ id }, i) =>
      (rows[i] ?? []).map(({ key }) => ({ id, seq: Number(decodeKey(key)[4]) })),
    );
    const examined = await reader.examine(candidates.flat());
    due.forEach((cursor, i) => {
      const last = candidates[i]?.[cursor.limit - 1];
      if (!last || last.seq <= cursor.from) return;
      const bound = examined.find(({ id, seq }) => seq === last.seq && id === last.id)?.time ?? cursor.bound;
      this.cursors.push({ ...cursor, bound, to: last.seq, limit: Math.min(2 * cursor.limit, maxRows) });
    });
    return examined;
  }

  private async openThreads(reader: ActivityReader, cursor: ThreadCursor): Promise<void> {
    const { id } = cursor;
    const own = reader.groups.get(id);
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

function rangeOf({ type, id, of, from, to }: MessageCursor): KeyRange {
  return type === 'mentions' ? mentionRange(id, of, from, to) : threadKeys.answers(id, of, from, to);
}
