import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Entry, KeyRange, Store } from '../../storage/kv/store.js';
import type { Notifications } from '../context/types.js';
import type { GroupEntryRecord } from '../tables/group-tables.js';
import type { EntryRecord } from '../tables/tables.js';
import { tables } from '../tables/tables.js';
import { readPages } from '../store-access/read-pages.js';
import { neverMoved } from './sections.js';
import type { Sectioned } from './sections.js';

/** Number of entries per read. The states of their conversations then fit into one read. */
const entryPage = 250;

/** Some of a user's entries, and the ids of their conversations. */
export type EntryPage = {
  readonly revision: number;
  readonly entries: readonly Entry[];
  readonly ids: readonly string[];
};

/**
 * Yields a user's entries for direct conversations or groups, page by page. Each page is from one snapshot.
 */
export async function* readEntryPages(
  store: Pick<Store, 'read'>,
  range: KeyRange,
): AsyncGenerator<EntryPage> {
  for await (const page of readPages(store, range, entryPage))
    yield { ...page, ids: page.entries.map((entry) => decodeKey(entry.key)[3] as string) };
}

type Notified = Pick<EntryRecord, 'notifications' | 'notificationsUntil'>;
type Marked = Pick<EntryRecord, 'marked' | 'markedAt'>;
type Threaded = Pick<GroupEntryRecord, 'answersRead' | 'threadsChecked' | 'threadsOpen'>;
type Added = Notified & Marked & Sectioned;
type AddedToGroups = Marked & Threaded & Sectioned;

/** Encodes in the oldest version that can hold the fields in use, because older nodes may read the record. */
export function encodeEntry(record: Omit<EntryRecord, keyof Added> & Partial<Added>): Uint8Array {
  const { notifications = '', notificationsUntil = 0, marked = '', markedAt = 0 } = record;
  const isKnown = notifications === '' && notificationsUntil === 0;
  const whole = { ...neverMoved, ...record, notifications, notificationsUntil, marked, markedAt };
  if (whole.markVersion) return tables.entry.encode(whole, 5);
  return tables.entry.encode(whole, whole.sectionTime > 0 ? 4 : marked !== '' ? 3 : isKnown ? 1 : 2);
}

/** Like `encodeEntry`, for a group. */
export function encodeGroupEntry(
  record: Omit<GroupEntryRecord, keyof AddedToGroups> & Partial<AddedToGroups>,
): Uint8Array {
  const { marked = '', markedAt = 0, answersRead = 0, threadsChecked = 0, threadsOpen = [] } = record;
  const version = answersRead > 0 || threadsChecked > 0 ? 3 : marked === '' ? 1 : 2;
  const whole = { ...neverMoved, ...record, marked, markedAt, answersRead, threadsChecked, threadsOpen };
  if (whole.markVersion) return tables.groupEntry.encode(whole, 5);
  return tables.groupEntry.encode(whole, whole.sectionTime > 0 ? 4 : version);
}

/** The user's notification setting for a conversation; empty if it is the default or has expired. */
export function notificationsOf(entry: Notified, now: number): { readonly notifications?: Notifications } {
  const { notifications: level, notificationsUntil: until } = entry;
  if (level === '' || (until > 0 && until <= now)) return {};
  return { notifications: until > 0 ? { level, until } : { level } };
}
