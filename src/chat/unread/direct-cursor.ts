import type { Store } from '../../storage/kv/store.js';
import { othersUpTo } from '../membership/direct-records.js';
import type { OwnDirect } from '../membership/own-directs.js';
import { countedAfter } from '../membership/unread-marks.js';
import { readMessage } from '../message-log/message-log.js';
import { readRow, readRowPages } from '../store-access/read-rows.js';
import { tables, type EntryRecord } from '../tables/tables.js';

/**
 * The fields of an entry for a read cursor at `seq`. Undefined if there is no such message. Deletions after
 * `revision` are ignored.
 */
export async function cursorAt(
  store: Store,
  accountId: string,
  { id, state, entry }: Pick<OwnDirect, 'id' | 'state' | 'entry'>,
  seq: number,
  revision = Infinity,
): Promise<Pick<EntryRecord, 'readSeq' | 'readOthers' | 'hiddenUnread'> | undefined> {
  const message = seq === 0 ? undefined : await readMessage(store, id, seq);
  if (seq > 0 && !message) return undefined;
  const mayHide = entry.hiddenUnread > 0 || seq < entry.readSeq;
  return {
    readSeq: seq,
    readOthers: message ? othersUpTo(seq, message.record, state.info.record, accountId) : 0,
    hiddenUnread: mayHide ? await hiddenAfter(store, accountId, id, seq, revision) : 0,
  };
}

/** For counting: the conversation as if its cursor stood before the first message that is marked as unread. */
export async function withCursorAtMark(store: Store, accountId: string, own: OwnDirect): Promise<OwnDirect> {
  const seq = countedAfter(own.entry);
  if (seq === own.entry.readSeq) return own;
  let cursor = await cursorAt(store, accountId, own, seq);
  if (cursor?.hiddenUnread) {
    const revision = countedUpTo(own, await readRow(store, tables.entry.at(accountId, own.id)));
    if (revision < Infinity) cursor = await cursorAt(store, accountId, own, seq, revision);
  }
  return { ...own, entry: { ...own.entry, ...cursor } };
}

/**
 * The last revision of the account's own deletions that `own` knows of. `entry` must not be older than the deletions that
 * were read. If it is unchanged, all are known, whatever their revisions: an import may write them after their entry.
 */
export function countedUpTo(
  own: Pick<OwnDirect, 'revision'>,
  entry: { readonly revision: number } | undefined,
): number {
  return entry?.revision === own.revision ? Infinity : own.revision;
}

/** Number of messages from others after `seq` that the account has deleted for itself. */
async function hiddenAfter(
  store: Store,
  accountId: string,
  id: string,
  seq: number,
  upTo: number,
): Promise<number> {
  let count = 0;
  const range = tables.hidden.between([accountId, id, seq + 1], [accountId, id, Number.MAX_SAFE_INTEGER]);
  for await (const rows of readRowPages(store, range, 1_000))
    count += rows.filter(({ record, revision }) => !record.own && revision <= upTo).length;
  return count;
}
