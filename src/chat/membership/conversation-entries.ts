import type { Store } from '../../storage/kv/store.js';
import { isGroupId } from '../context/ids.js';
import type { Notifications } from '../context/types.js';
import type { GroupEntryRecord } from '../tables/group-tables.js';
import { tables, type EntryRecord } from '../tables/tables.js';
import { readPages } from '../store-access/read-pages.js';
import type { Row, RowRange, RowRef } from '../tables/table.js';
import { neverMoved } from './sections.js';

/** Number of entries per read. The states of their conversations then fit into one read. */
const entryPage = 250;

type EntryKey = [accountId: string, conversationId: string];

/** A user's entry for a direct conversation or a group. Only that of a group has `joined`. */
export type EntryRow = Row<EntryKey, EntryRecord | GroupEntryRecord>;

export function entryAt(accountId: string, id: string): RowRef<EntryKey, EntryRow['record']> {
  return (isGroupId(id) ? tables.groupEntry : tables.entry).at(accountId, id);
}

/** The entry of a direct conversation that the user has not touched. */
export const noEntry: EntryRecord = {
  readSeq: 0,
  readOthers: 0,
  hiddenUnread: 0,
  notifications: '',
  notificationsUntil: 0,
  marked: '',
  markedAt: 0,
  answersRead: 0,
  threadsChecked: 0,
  threadsOpen: [],
  ...neverMoved,
};

/** Some of a user's entries, and the ids of their conversations. */
export type EntryPage<T> = {
  readonly revision: number;
  readonly entries: readonly Row<EntryKey, T>[];
  readonly ids: readonly string[];
};

/**
 * Yields a user's entries for direct conversations or groups, page by page. Each page is from one snapshot.
 */
export async function* readEntryPages<T>(
  store: Pick<Store, 'read'>,
  range: RowRange<EntryKey, T>,
): AsyncGenerator<EntryPage<T>> {
  for await (const page of readPages(store, range, entryPage)) {
    const entries = page.entries.map((entry) => range.table.row(entry));
    yield { revision: page.revision, entries, ids: entries.map(({ parts: [, id] }) => id) };
  }
}

type Notified = Pick<EntryRecord, 'notifications' | 'notificationsUntil'>;

/** The user's notification setting for a conversation; empty if it is the default or has expired. */
export function notificationsOf(entry: Notified, now: number): { readonly notifications?: Notifications } {
  const { notifications: level, notificationsUntil: until } = entry;
  if (level === '' || (until > 0 && until <= now)) return {};
  return { notifications: until > 0 ? { level, until } : { level } };
}
