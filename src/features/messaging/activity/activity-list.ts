import { LRUCache } from 'lru-cache';
import type { ActivityItem, ActivityPage } from '../../../model/activity.js';
import { decodeBlocked } from '../../../chat/blocking/ignored-senders.js';
import type { Caller, PageRequest } from '../../../chat/context/types.js';
import { decodeKeywords } from '../../../chat/keywords/keyword-store.js';
import { readOwnGroups } from '../../../chat/membership/own-groups.js';
import { Pagination } from '../../../chat/pagination/pagination.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import type { Place } from '../search/search-index.js';
import { ActivityReader } from './activity-reader.js';
import { ActivityScan } from './activity-scan.js';
import type { Suggest } from './index-cursor.js';

/** Sum of the sizes of all cached scans. A unit takes about 100 bytes. */
const cacheSize = 200_000;
/** Minimum number of places that are read at a time, because many in a row can be from a blocked person. */
const minPlaces = 10;

/**
 * Lists a person's urgent messages, mentions, replies and keyword hits. Nothing is stored for it: a cached scan suggests
 * places, and each call reads the memberships, the messages and the read cursors (G11, G12).
 */
export class ActivityList {
  private readonly scans = new LRUCache<string, ActivityScan>({
    maxSize: cacheSize,
    sizeCalculation: ({ size }) => size,
  });

  constructor(
    private readonly core: ActivityReader['core'],
    private readonly suggest: Suggest,
  ) {}

  /** Throws the errors of `Pagination`. */
  async list(
    caller: Caller,
    request: PageRequest & { readonly directThreads?: boolean },
  ): Promise<ActivityPage> {
    const { accountId } = caller;
    const pagination = new Pagination(['activity', accountId], request, ['number', 'text', 'number']);
    const reader = await this.readerOf(caller, request.directThreads);
    if (reader.conversations.size === 0) return { items: [], nextPageToken: '', incomplete: false };
    // The scan leaves the cache while it is in use, so no other call sees it half updated.
    const cached = this.scans.get(accountId);
    this.scans.delete(accountId);
    const scan = cached && (await cached.catchUp(reader)) ? cached : new ActivityScan(reader, this.suggest);
    const { position, size } = pagination;
    let after: Place | undefined = position && { time: position[0], id: position[1], seq: position[2] };
    const page = pagination.begin<ActivityItem>();
    do {
      const count = Math.max(size + 1 - page.items.length, minPlaces);
      const places: readonly Place[] = await scan.next(reader, after, count);
      await page.fill(places, async (some) => reader.show(some));
      after = places[count - 1];
    } while (after && !page.isFull);
    this.scans.set(accountId, scan);
    return {
      ...pagination.finish(page, ({ message }) => [message.createTime, message.conversationId, message.seq]),
      incomplete: scan.incomplete && reader.keywords.words.length > 0,
    };
  }

  private async readerOf(caller: Caller, directThreads = false): Promise<ActivityReader> {
    const { accountId } = caller;
    const { store } = this.core.context;
    const [{ groups }, [keywords, blocks], directs] = await Promise.all([
      readOwnGroups(store, this.core.accesses, accountId),
      read(store, [tables.keywords.at(accountId), tables.block.range(accountId)]),
      directThreads ? this.core.threadReaders.ofAllDirects(caller) : [],
    ]);
    const byId = new Map(groups.map((own) => [own.id, own]));
    const all = new Map([...groups, ...directs.map(({ own }) => own)].map((own) => [own.id, own]));
    return new ActivityReader(this.core, byId, all, decodeKeywords(keywords), decodeBlocked(blocks));
  }
}
