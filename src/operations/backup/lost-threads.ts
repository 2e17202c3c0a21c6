// Rows of threads are lost with a pack if it had more of them than its index holds.
import { readMessage, type StoredMessage } from '../../chat/message-log/message-log.js';
import { read, readRows } from '../../chat/store-access/read-rows.js';
import { latestFirst } from '../../chat/tables/latest-first.js';
import { tables } from '../../chat/tables/tables.js';
import {
  activitiesBetween,
  noReplies,
  replyOf,
  tailLength,
  type ThreadRecord,
} from '../../chat/tables/thread-tables.js';
import type { RowOf } from '../../chat/tables/table.js';
import type { Store, Write } from '../../storage/kv/store.js';
import { put, readGrouped, replacing } from './row-repair.js';

/** The rows that are missing for the replies among these messages. */
export async function replyWrites(
  store: Store,
  id: string,
  messages: readonly StoredMessage[],
): Promise<Write[]> {
  const replies = messages.filter(({ record }) => record.thread > 0);
  const placeOf = ({ seq, record }: StoredMessage) => tables.answer.at(id, record.thread, seq);
  const found = await read(store, replies.map(placeOf));
  return replies.filter((_, i) => !found[i]).map((reply) => put(placeOf(reply), replyOf(reply.record)));
}

/** Computes a conversation's threads from the replies, follows and activities that are left. */
export async function threadWrites(store: Store, id: string): Promise<Write[]> {
  const threads = await readGrouped(store, tables.thread.range(id), ([, root]) => root);
  const replies = await readGrouped(store, tables.answer.range(id), ([, root]) => root);
  const follows = await readGrouped(store, tables.follow.range(id), ([, , root]) => root);
  const followers = await readGrouped(store, tables.follower.range(id), ([, root]) => root);
  // Activities are in no file, so none is lost.
  const activities = (await readRows(store, activitiesBetween(id, 0))).toReversed();
  const turns = new Map(activities.map(({ parts, record }) => [record.root, latestFirst(parts[1])]));
  const writes: Write[] = [];
  // In the order of turns, because a lost time becomes that of the turn before.
  let time = 0;
  for (const root of new Set([...turns.keys(), ...threads.keys(), ...follows.keys(), ...followers.keys()])) {
    const stored = threads.get(root) ?? [];
    const before = stored[0]?.record ?? {
      ...noReplies,
      seeded: true,
      time,
      titled: Boolean((await readMessage(store, id, root))?.record.title),
    };
    ({ time } = before);
    const thread = { ...withReplies(before, replies.get(root) ?? []), turn: turns.get(root) ?? 0 };
    if (thread.turn > 0 && thread.answers === 0 && !thread.titled) {
      writes.push({ type: 'delete', key: tables.activity.key(id, latestFirst(thread.turn)) });
      thread.turn = 0;
    }
    const wanted = (follows.get(root) ?? []).map(({ parts: [, number], record }) =>
      put(tables.follower.at(id, root, number), record),
    );
    writes.push(
      ...replacing(stored, [put(tables.thread.at(id, root), thread)]),
      ...replacing(followers.get(root) ?? [], wanted),
    );
  }
  return writes;
}

function withReplies(thread: ThreadRecord, rows: readonly RowOf<typeof tables.answer>[]): ThreadRecord {
  if (rows.length === thread.answers) return thread;
  const replies = rows.map(({ parts: [, , seq], record }) => ({ seq, ...record }));
  const tail = replies.slice(-tailLength);
  return {
    ...thread,
    answers: replies.length,
    tail: tail.map(({ seq }) => seq),
    senders: tail.map(({ sender }) => sender),
    lastTime: tail.at(-1)?.time ?? 0,
    lastMention: replies.findLast(({ mentions }) => mentions.length > 0)?.seq ?? 0,
  };
}
