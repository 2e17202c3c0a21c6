import type { Store } from '../../storage/kv/store.js';
import type { Conversation } from '../context/types.js';
import { readMessages } from '../message-log/message-log.js';
import type { GroupEntryRecord } from '../tables/group-tables.js';
import type { Access, GroupAccess } from './access.js';
import type { DirectRecords } from './direct-records.js';

type Marked = Pick<GroupEntryRecord, 'marked' | 'markedAt'>;

/** Number of recent messages to search for one by the reader. */
const lookedAt = 100;

/** The mark after the conversation was read. */
export function endedMark({ marked, markedAt }: Marked): Marked {
  return marked === 'unread' ? { marked: 'ended', markedAt: 0 } : { marked, markedAt };
}

/** The value of `markedAt` for a new mark. */
export function markPoint(access: Access): number {
  return access.kind === 'group' ? access.head.seq : (access.head.counts[access.self] ?? 0);
}

/** Whether a direct conversation is marked as unread. Sending a message ends the mark. */
export function isDirectMarked(
  { info, head }: DirectRecords,
  accountId: string,
  { marked, markedAt }: Marked,
): boolean {
  return marked === 'unread' && head.record.counts[info.record.memberIds.indexOf(accountId)] === markedAt;
}

/** Whether a group is marked as unread. Sending a message ends the mark. */
export async function isGroupMarked(
  store: Pick<Store, 'read'>,
  { id, head, self }: GroupAccess,
  { marked, markedAt }: Marked,
): Promise<boolean> {
  if (marked !== 'unread') return false;
  if (head.seq <= markedAt) return true;
  const from = Math.max(markedAt, head.seq - lookedAt) + 1;
  const { messages } = await readMessages(store, [{ id, from, to: head.seq + 1 }]);
  return !(messages[0] ?? []).some(({ record }) => record.sender === self && record.event === '');
}

/** A mark from a message stands beside the read cursor, which only moves forward. */
export type MarkedFrom = Pick<GroupEntryRecord, 'readSeq' | 'unreadFrom' | 'markVersion'>;

/** The number after which messages count as unread. */
export function countedAfter({ readSeq, unreadFrom }: MarkedFrom): number {
  return unreadFrom ? unreadFrom - 1 : readSeq;
}

/** `unreadFrom` after a client that knew `knownVersion` has read up to `seq`. */
export function unreadFromAfter(
  { readSeq, unreadFrom, markVersion = 0 }: MarkedFrom,
  seq: number,
  knownVersion = markVersion,
): number | undefined {
  if (!unreadFrom || knownVersion < markVersion) return unreadFrom;
  return seq >= readSeq ? 0 : Math.max(unreadFrom, seq + 1);
}

/** `markedUnread` makes clients send their read cursor when the conversation is opened, which ends the mark. */
export function markFromOf({
  unreadFrom,
  markVersion,
}: MarkedFrom): Pick<Conversation, 'unreadFromSeq' | 'markVersion' | 'markedUnread'> {
  if (!markVersion) return {};
  return unreadFrom ? { markVersion, unreadFromSeq: unreadFrom, markedUnread: true } : { markVersion };
}
