import { LRUCache } from 'lru-cache';
import { firstWhere } from '../../platform/sorted/first-where.js';
import type { Page } from '../../model/types.js';
import { Pagination, maxPageSize } from '../../chat/pagination/pagination.js';
import { contactsOf } from './lookup.js';
import type { SlackCall } from './method.js';
import { pageOf } from './pagination.js';

/** Sorted account ids, read at `time` or later. */
type Contacts = { readonly time: number; readonly ids: readonly string[] };

/** By session. An id takes about 50 bytes. */
const cache = new LRUCache<string, Contacts>({
  maxSize: 500_000,
  sizeCalculation: ({ ids }) => ids.length + 10,
  ttl: 10 * 60_000,
});

/**
 * A page of the ids of the people who share a conversation with a bot. Finding them reads every member of every
 * conversation, so the later pages of a listing use what its first page has found. Another node reads them once more.
 */
export async function contactPage(request: SlackCall): Promise<Page<string>> {
  const { call, caller } = request;
  const pagination = new Pagination(['slack users'], pageOf(request, maxPageSize), ['text']);
  // The last id and the time of the first page.
  const [after = '', began = ''] = pagination.position?.[0].split('.') ?? [];
  const now = Math.floor(call.cluster.clock.now());
  const since = Number.parseInt(began, 36) || now;
  let contacts = pagination.position && cache.get(caller.sessionId);
  if (!contacts || contacts.time < since) {
    contacts = { time: Math.max(now, since), ids: await readContacts(request) };
    if (contacts.ids.length > pagination.size) cache.set(caller.sessionId, contacts);
    else cache.delete(caller.sessionId);
  }
  const start = firstWhere(contacts.ids, (id) => id > after);
  const items = contacts.ids.slice(start, start + pagination.size);
  const hasMore = start + pagination.size < contacts.ids.length;
  return {
    items,
    nextPageToken: hasMore ? pagination.tokenAt([`${items.at(-1)}.${since.toString(36)}`]) : '',
  };
}

async function readContacts(request: SlackCall): Promise<string[]> {
  const ids = new Set<string>();
  await request.call.limits.list(request.caller.accountId, async () => {
    for await (const { accountId, deleted } of contactsOf(request)) if (!deleted) ids.add(accountId);
  });
  return [...ids].sort();
}
