import { decodeKey } from '../../storage/kv/key-codec.js';
import type { KeyRange } from '../../storage/kv/store.js';
import type { Time } from '../context/types.js';
import type { OwnGroup } from '../membership/own-groups.js';
import { readAll } from '../store-access/read-all.js';
import { mentionRange } from '../store-keys/keys.js';
import { threadKeys } from '../store-keys/thread-keys.js';
import { followedThreads } from '../threads/thread-scans.js';
import type { ActivityReader, Examined } from './activity-reader.js';

/** Number of cursors that advance together, and of the rows that each reads at first and at most. */
const together = 32;
const firstRows = 2;
const maxRows = 64;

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

/** Walks back in time through a person's mentions and followed threads in all groups, only as far as needed. */
export class RowCursors {
  private cursors: (MessageCursor | ThreadCursor)[] = [];
  /** The threads that have had a cursor. */
  private readonly opened = new Set<string>();

  get size(): number {
    return this.cursors.length + this.opened.size;
  }

  addMentions({ id, access: { head, self, readable } }: OwnGroup): void {
    const [from, to] = [readable[0] ?? Infinity, head.lastMention + 1];
    for (const of of from < to ? [self, 0] : [])
      this.cursors.push({ type: 'mentions', id, of, from, to, bound: head.lastTime, limit: firstRows });
  }

  /** Adds the threads with activity since a turn. */
  addThreads({ id, access: { head } }: OwnGroup, after: number): void {
    if (head.threadTurn > after)
      this.cursors.push({ type: 'threads', id, after, upTo: head.threadTurn, bound: head.lastTime });
  }

  /** Reads further messages. Undefined if all from `time` on have been read. */
  async advance(reader: ActivityReader, time: Time): Promise<readonly Examined[] | undefined> {
    const due = this.cursors
      .filter(({ bound }) => bound >= time)
      .sort((a, b) => b.bound - a.bound)
      .slice(0, together);
    if (due.length === 0) return undefined;
    this.cursors = this.cursors.filter((cursor) => !due.includes(cursor));
    const threads = due.filter((cursor) => cursor.type === 'threads');
    await Promise.all(threads.map(async (cursor) => this.openThreads(reader, cursor)));
    return this.readMessages(
      reader,
      due.filter((cursor) => cursor.type !== 'threads'),
    );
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

function rangeOf({ type, id, of, from, to }: MessageCursor): KeyRange {
  return type === 'mentions' ? mentionRange(id, of, from, to) : threadKeys.answers(id, of, from, to);
}
