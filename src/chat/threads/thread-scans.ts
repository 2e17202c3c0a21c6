import { maxUnreadCount } from '../../model/limits.js';
import type { ThreadNews } from '../../model/types.js';
import { limits } from '../../storage/kv/limits.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import { read, readRow } from '../store-access/read-rows.js';
import type { GroupEntryRecord } from '../tables/group-tables.js';
import { latestFirst } from '../tables/latest-first.js';
import { tables } from '../tables/tables.js';
import { activitiesBetween } from '../tables/thread-tables.js';
import type { OwnThread, ThreadReader } from './thread-reader.js';

// Finds threads of a group without reading all of them. An answer writes nothing for the thread's followers, however
// many they are, so readers have to find out themselves which of their threads have news.

/** Number of rows in the first read. Each further read has four times as many. */
const firstRows = 64;
/** So few threads are read at once, without first asking which of them the member follows. */
const fewThreads = 4;
/** In a busy group, every count can look as if a message was moved or edited meanwhile. */
export const maxRecounts = 3;

/** For threads that cannot be read. None would let emails and marking all as read pass over the conversation. */
export const someNews: ThreadNews = { threadCount: 1, mentionCount: 0 };

/** Threads with after < turn <= upTo. */
export type Turns = { readonly after: number; readonly upTo?: number | undefined };

/** Yields all threads of the conversation, latest activity first. `first`: number of threads in the first part. */
export async function* allThreads(reader: ThreadReader, { after, upTo }: Turns, first: number) {
  const { id, access } = reader.own;
  let range = activitiesBetween(id, after, upTo);
  for (let limit = first; ; limit = Math.min(4 * limit, limits.readEntries)) {
    const [entries] = await read(reader.store, [range.first(limit)]);
    // The member can read nothing of threads that have been quiet since before its first readable message.
    const rows = entries.map(({ record }) => record).filter(({ seq }) => seq >= (access.readable[0] ?? 0));
    yield await reader.read(rows.map(({ root }) => root));
    if (rows.length < limit) return;
    range = range.after(entries.at(-1));
    await yieldToEventLoop();
  }
}

/**
 * Yields the threads that the member follows, latest activity first. Reads the group's activity and the member's
 * follows side by side, and ends with the shorter of the two.
 */
export async function* followedThreads(reader: ThreadReader, { after, upTo }: Turns) {
  const { store, own } = reader;
  const { id, access } = own;
  if (access.kind === 'direct') {
    yield* allThreads(reader, { after, upTo }, firstRows);
    return;
  }
  const followed = new Set<number>();
  const told = new Set<number>();
  const threadsOf = async (roots: readonly number[]) => {
    const fresh = roots.filter((root) => !told.has(root));
    for (const root of fresh) told.add(root);
    return (await reader.read(fresh))
      .filter(({ following, row }) => following && row.turn > after && row.turn <= (upTo ?? Infinity))
      .sort((a, b) => b.row.turn - a.row.turn);
  };
  let [activities, follows] = [
    activitiesBetween(id, after, upTo),
    tables.follow.between([id, access.self, 0], [id, access.self, Number.MAX_SAFE_INTEGER]),
  ];
  // Usually little has happened. The member's follows begin with the oldest threads, and can lie in any pack.
  if ((upTo ?? access.head.threadTurn) - after < firstRows) {
    const [active] = await read(store, [activities.first(firstRows)]);
    if (active.length < firstRows) {
      const roots = active.map(({ record }) => record.root);
      yield await threadsOf(roots.length <= fewThreads ? roots : await amongFollowed(reader, roots));
      return;
    }
  }
  let top: number | undefined;
  for (let limit = firstRows; ; limit = Math.min(4 * limit, limits.readEntries)) {
    const [active, mine] = await read(store, [activities.first(limit), follows.first(limit)]);
    for (const { parts } of mine) followed.add(parts[2]);
    if (active.length === limit && mine.length < limit) {
      yield await threadsOf([...followed]);
      return;
    }
    const roots = active.map(({ record }) => record.root);
    yield await threadsOf(
      mine.length < limit ? roots.filter((root) => followed.has(root)) : await amongFollowed(reader, roots),
    );
    if (active.length < limit) break;
    top ??= latestFirst(active[0]?.parts[1] ?? 0);
    [activities, follows] = [activities.after(active.at(-1)), follows.after(mine.at(-1))];
    await yieldToEventLoop();
  }
  if (top === undefined || upTo !== undefined) return;
  // Threads that were answered between the reads have moved to the top.
  const [moved] = await read(store, [activitiesBetween(id, top)]);
  yield await threadsOf(moved.map(({ record }) => record.root));
}

/**
 * Yields the followed threads that may have unread answers, latest activity first: those with activity since the
 * member's last check, and those that were open then.
 */
export async function* openThreads(reader: ThreadReader, turn = reader.own.access.head.threadTurn) {
  const { entry } = reader.own;
  const told = new Set<number>();
  if (turn > entry.threadsChecked) {
    for await (const threads of followedThreads(reader, { after: entry.threadsChecked })) {
      for (const { root } of threads) told.add(root);
      yield threads;
    }
  }
  const earlier = await reader.read(entry.threadsOpen.filter((root) => !told.has(root)));
  yield earlier.filter(({ following }) => following).sort((a, b) => b.row.turn - a.row.turn);
}

/** The fields of a member's entry that say where the next search for unread threads can stop. */
export type ThreadCheck = Pick<GroupEntryRecord, 'threadsChecked' | 'threadsOpen'>;

/** What is unread in the threads that the member follows. `check`: for the member's entry. */
export async function readNews(reader: ThreadReader): Promise<{ news: ThreadNews; check: ThreadCheck }> {
  const { id, access } = reader.own;
  for (let head = access.head, left = maxRecounts; ; left -= 1) {
    const found = await countNews(reader, head.threadTurn);
    if (access.kind === 'direct' || left === 0 || !(reader.hasCounted || reader.isDoubtful)) return found;
    // A reply that is moved during the count can be missed in both threads, or found in both. A move changes both numbers.
    const after = (await readRow(reader.store, tables.groupHead.at(id)))?.record ?? head;
    if (after.threadTurn === head.threadTurn || after.deletions === head.deletions) return found;
    head = after;
  }
}

async function countNews(reader: ThreadReader, turn: number): ReturnType<typeof readNews> {
  const { entry, access } = reader.own;
  const open: number[] = [];
  let [threadCount, mentions] = [0, 0];
  for await (const { root, seqs, mentions: called, isOpen } of withUnread(reader, turn)) {
    if (isOpen) open.push(root);
    if (seqs.length > 0) threadCount += 1;
    mentions += called;
    if (threadCount === maxUnreadCount) break;
  }
  const { threadsChecked, threadsOpen } = entry;
  return {
    news: { threadCount, mentionCount: Math.min(mentions, maxUnreadCount) },
    check:
      open.length < maxUnreadCount
        ? { threadsChecked: Math.max(threadsChecked, access.head.threadTurn), threadsOpen: open }
        : { threadsChecked, threadsOpen },
  };
}

/** Yields the threads of `openThreads`, each with its first unread answer. */
export async function* withUnread(reader: ThreadReader, turn?: number) {
  for await (const threads of openThreads(reader, turn)) {
    for (let at = 0; at < threads.length; at += maxUnreadCount) {
      const count = async (thread: OwnThread) => ({ ...thread, ...(await reader.unread(thread, 1)) });
      yield* await Promise.all(threads.slice(at, at + maxUnreadCount).map(count));
    }
  }
}

async function amongFollowed({ store, own }: ThreadReader, roots: readonly number[]): Promise<number[]> {
  const rows = await read(
    store,
    roots.map((root) => tables.follow.at(own.id, own.access.self, root)),
  );
  return roots.filter((_, i) => rows[i]);
}
