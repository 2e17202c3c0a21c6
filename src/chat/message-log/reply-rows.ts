import { limits } from '../../storage/kv/limits.js';
import type { Store } from '../../storage/kv/store.js';
import { read, readRows } from '../store-access/read-rows.js';
import { intersection, type Readable } from '../tables/readable-ranges.js';
import type { RowOf } from '../tables/table.js';
import { tables } from '../tables/tables.js';
import type { ReplyRecord } from '../tables/thread-tables.js';

export type Reply = ReplyRecord & { readonly seq: number };

/** The answers of one thread with from <= seq < to. */
export type ReplySpan = {
  readonly id: string;
  readonly root: number;
  readonly from: number;
  readonly to: number;
};

/** The first answers of a span, at most 1,000. */
export async function firstReplies(
  store: Pick<Store, 'read'>,
  { id, root, from, to }: ReplySpan,
  most: number,
): Promise<Reply[]> {
  if (from >= to) return [];
  const [rows] = await read(store, [
    tables.answer.between([id, root, from], [id, root, to]).first(Math.min(most, limits.readEntries)),
  ]);
  return rows.map(toAnswer);
}

/**
 * The last answers of a span, latest first, at most 1,000. Reads growing parts of the span, because a read backwards
 * can cost as much as its whole range.
 */
export async function lastReplies(
  store: Pick<Store, 'read'>,
  { id, root, from, to }: ReplySpan,
  most: number,
): Promise<Reply[]> {
  const found: Reply[] = [];
  for (let end = to, length = 8 * most; end > from && found.length < most; length *= 8) {
    const start = Math.max(from, end - length);
    const [rows] = await read(store, [
      tables.answer.between([id, root, start], [id, root, end]).last(most - found.length),
    ]);
    found.push(...rows.map(toAnswer));
    end = start;
  }
  return found;
}

/** One answer of a span that is readable; undefined if there is none. */
export async function readableReply(
  store: Pick<Store, 'read'>,
  { id, root, from, to }: ReplySpan,
  readable: Readable,
): Promise<Reply | undefined> {
  const bounds = intersection(readable, [from, to]);
  const ranges = bounds.flatMap((start, i) =>
    i % 2 === 0 ? [tables.answer.between([id, root, start], [id, root, bounds[i + 1] ?? to]).first(1)] : [],
  );
  return (await read(store, ranges)).flat().map(toAnswer)[0];
}

/** Those of these messages that are answers in a thread, in the same order. */
export async function repliesAmong(
  store: Pick<Store, 'read'>,
  id: string,
  root: number,
  seqs: readonly number[],
): Promise<Reply[]> {
  const rows = await read(
    store,
    seqs.map((seq) => tables.answer.at(id, root, seq)),
  );
  return rows.filter((row) => row !== undefined).map(toAnswer);
}

/** Numbers of the people who follow a thread, including former members. */
export async function readFollowers(
  store: Pick<Store, 'read'>,
  id: string,
  root: number,
): Promise<Set<number>> {
  const rows = await readRows(store, tables.follower.range(id, root));
  return new Set(rows.map(({ parts: [, , number] }) => number));
}

function toAnswer({ parts: [, , seq], record }: RowOf<typeof tables.answer>): Reply {
  return { ...record, seq };
}
