import { decodeKey } from '../../storage/kv/key-codec.js';
import { limits } from '../../storage/kv/limits.js';
import type { Entry, Store } from '../../storage/kv/store.js';
import { intersection } from '../tables/readable-ranges.js';
import type { Readable } from '../tables/readable-ranges.js';
import { tables } from '../tables/tables.js';
import type { ReplyRecord } from '../tables/thread-tables.js';
import { threadTables } from '../tables/thread-tables.js';
import { readAll, readRange } from '../store-access/read-all.js';
import { threadKeys } from '../tables/thread-keys.js';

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
  const range = { ...threadKeys.answers(id, root, from, to), limit: Math.min(most, limits.readEntries) };
  return ((await store.read([range])).results[0] ?? []).map(toAnswer);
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
    const range = { ...threadKeys.answers(id, root, start, end), limit: most - found.length, reverse: true };
    found.push(...((await store.read([range])).results[0] ?? []).map(toAnswer));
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
  const requests = bounds.flatMap((start, i) =>
    i % 2 === 0 ? [{ ...threadKeys.answers(id, root, start, bounds[i + 1] ?? to), limit: 1 }] : [],
  );
  return (await readAll(store, requests)).flat().map(toAnswer)[0];
}

/** Those of these messages that are answers in a thread, in the same order. */
export async function repliesAmong(
  store: Pick<Store, 'read'>,
  id: string,
  root: number,
  seqs: readonly number[],
): Promise<Reply[]> {
  const requests = seqs.map((seq) => ({ key: tables.answer.key(id, root, seq) }));
  return (await readAll(store, requests)).flat().map(toAnswer);
}

/** Numbers of the people who follow a thread, including former members. */
export async function readFollowers(
  store: Pick<Store, 'read'>,
  id: string,
  root: number,
): Promise<Set<number>> {
  const rows = await readRange(store, tables.follower.range(id, root));
  return new Set(rows.map(({ key }) => Number(decodeKey(key)[4])));
}

function toAnswer({ key, value }: Entry): Reply {
  return { ...threadTables.answer.decode(value), seq: Number(decodeKey(key)[4]) };
}
