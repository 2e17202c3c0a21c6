import { maxLatestReplies } from '../../model/limits.js';
import type { Message } from '../context/types.js';
import type { Accesses } from '../membership/access.js';
import { readMessages, type StoredMessage } from '../message-log/message-log.js';
import { toMessage } from '../message-log/to-message.js';
import { maxPageSize } from '../pagination/pagination.js';
import { isReadable } from '../tables/readable-ranges.js';
import { tables } from '../tables/tables.js';
import type { OwnThread, ThreadReader } from './thread-reader.js';

/** For each thread, the last replies in its tail that the member sees. Check the membership afterwards (G11). */
export async function latestReplies(
  reader: ThreadReader,
  accesses: Accesses,
  threads: readonly OwnThread[],
): Promise<Message[][]> {
  const { id, access } = reader.own;
  const seqs = threads.flatMap(({ row }) => row.tail).filter((seq) => isReadable(access.readable, seq));
  const stored: StoredMessage[] = [];
  for (let at = 0; at < seqs.length; at += maxPageSize) {
    const part = seqs.slice(at, at + maxPageSize);
    const { messages, beside } = await readMessages(
      reader.store,
      part.map((from) => ({ id, from })),
      part.map((seq) => tables.hidden.at(reader.accountId, id, seq)),
    );
    stored.push(...messages.filter((_, i) => !beside[i]).flat());
  }
  if (stored.some(({ revision }) => revision > access.headRevision)) reader.isDoubtful = true;
  const people = await accesses.membersIn(
    access,
    stored.map(({ record }) => record),
  );
  const replies = stored
    .map(({ seq, record }) => toMessage(id, seq, record, people))
    .filter(({ deleted, senderId }) => !deleted && !reader.blocked.has(senderId));
  return threads.map(({ root }) =>
    replies.filter(({ threadSeq }) => threadSeq === root).slice(-maxLatestReplies),
  );
}
