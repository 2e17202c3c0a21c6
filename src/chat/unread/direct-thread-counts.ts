import type { ThreadCounts } from '../../model/types.js';
import { unlessUnreadable } from '../errors/unreadable-pack.js';
import { countedAfter } from '../membership/unread-marks.js';
import { readMessages } from '../message-log/message-log.js';
import { isReadable } from '../tables/readable-ranges.js';
import { isAside } from '../tables/sender-blocks.js';
import { tables } from '../tables/tables.js';
import type { ThreadReader } from '../threads/thread-reader.js';
import { readNews, someNews } from '../threads/thread-scans.js';
import { countedUpTo } from './direct-cursor.js';
import type { DirectCount } from './direct-unread-counts.js';

/** Number of messages after the read cursor among which replies are looked for. Later ones count like other messages. */
const lookedAt = 500;

/** The counts of a direct conversation for clients with threads. `total` includes the replies. */
export async function directThreadCounts(reader: ThreadReader, total: DirectCount): Promise<ThreadCounts> {
  const [replies = 0, found] = await Promise.all([
    total.unread > 0 ? unlessUnreadable(repliesIn(total, reader)) : 0,
    unlessUnreadable(readNews(reader)),
  ]);
  return { unreadCount: Math.max(0, total.unread - replies), mentionCount: 0, news: found?.news ?? someNews };
}

/** How many of the counted messages are only in their threads. Replies that were deleted after the count still count. */
async function repliesIn(total: DirectCount, { store, accountId, own }: ThreadReader): Promise<number> {
  const { id, access, entry } = own;
  const from = countedAfter(entry) + 1;
  const to = Math.max(from, Math.min(from + lookedAt, access.head.seq + 1));
  const { messages, beside } = await readMessages(
    store,
    [{ id, from, to }],
    [tables.entry.at(accountId, id), tables.hidden.between([accountId, id, from], [accountId, id, to])],
  );
  const [currentEntry, marks] = beside;
  const upTo = countedUpTo(own, currentEntry);
  const hidden = marks.filter(({ revision }) => revision <= upTo).map(({ parts: [, , seq] }) => seq);
  const deleted =
    total.deleted ?? messages.flat().flatMap(({ seq, record }) => (record.text === null ? [seq] : []));
  const uncounted = new Set([...hidden, ...deleted]);
  return messages
    .flat()
    .filter(({ record }) => isAside(record) && record.sender !== access.self)
    .filter(({ seq }) => !uncounted.has(seq) && isReadable(access.readable, seq)).length;
}
