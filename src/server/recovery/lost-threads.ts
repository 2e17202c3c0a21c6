// Rows of threads are lost with a pack if it had more of them than its index holds.
import { readMessage } from '../../chat/message-log/message-log.js';
import type { StoredMessage } from '../../chat/message-log/message-log.js';
import { tables } from '../../chat/tables/tables.js';
import { noReplies, replyOf, tailLength } from '../../chat/tables/thread-tables.js';
import type { ThreadRecord } from '../../chat/tables/thread-tables.js';
import { readAll, readRange } from '../../chat/store-access/read-all.js';
import { latestFirst } from '../../chat/tables/key-ranges.js';
import { threadKeys } from '../../chat/tables/thread-keys.js';
import { decodeKey, rangeOf } from '../../storage/kv/key-codec.js';
import type { Entry, Store, Write } from '../../storage/kv/store.js';
import { put, readGrouped, replacing } from './row-repair.js';

/** The rows that are missing for the replies among these messages. */
export async function replyWrites(
  store: Store,
  id: string,
  messages: readonly StoredMessage[],
): Promise<Write[]> {
  const rows = messages
    .filter(({ record }) => record.thread > 0)
    .map(({ seq, record }) =>
      put(tables.answer.key(id, record.thread, seq), tables.answer.encode(replyOf(record))),
    );
  const found = await readAll(
    store,
    rows.map(({ key }) => ({ key })),
  );
  return rows.filter((_, i) => found[i]?.length === 0);
}

/** Computes a group's threads from the replies, follows and activities that are left. */
export async function threadWrites(store: Store, id: string): Promise<Write[]> {
  const threads = await readGrouped(store, threadKeys.threads(id, 0, Number.MAX_SAFE_INTEGER));
  const replies = await readGrouped(store, rangeOf(['c', id, 'tr']));
  const follows = await readGrouped(store, rangeOf(['c', id, 'tf']), 4);
  const followers = await readGrouped(store, tables.follower.range(id));
  // Activities are in no file, so none is lost.
  const activities = [...(await readRange(store, threadKeys.activities(id, 0)))].reverse();
  const turns = new Map(
    activities.map(({ key, value }) => [
      tables.activity.decode(value).root,
      latestFirst(Number(decodeKey(key)[3])),
    ]),
  );
  const writes: Write[] = [];
  // In the order of turns, because a lost time becomes that of the turn before.
  let time = 0;
  for (const root of new Set([...turns.keys(), ...threads.keys(), ...follows.keys(), ...followers.keys()])) {
    const stored = threads.get(root) ?? [];
    const before = stored[0]
      ? tables.thread.decode(stored[0].value)
      : {
          ...noReplies,
          seeded: true,
          time,
          titled: Boolean((await readMessage(store, id, root))?.record.title),
        };
    ({ time } = before);
    const thread = { ...withReplies(before, replies.get(root) ?? []), turn: turns.get(root) ?? 0 };
    if (thread.turn > 0 && thread.answers === 0 && !thread.titled) {
      writes.push({ type: 'delete', key: threadKeys.activity(id, thread.turn) });
      thread.turn = 0;
    }
    const wanted = (follows.get(root) ?? []).map(({ key, value }) =>
      put(tables.follower.key(id, root, Number(decodeKey(key)[3])), value),
    );
    writes.push(
      ...replacing(stored, [put(tables.thread.key(id, root), tables.thread.encode(thread))]),
      ...replacing(followers.get(root) ?? [], wanted),
    );
  }
  return writes;
}

function withReplies(thread: ThreadRecord, rows: readonly Entry[]): ThreadRecord {
  if (rows.length === thread.answers) return thread;
  const replies = rows.map(({ key, value }) => ({
    seq: Number(decodeKey(key)[4]),
    ...tables.answer.decode(value),
  }));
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
