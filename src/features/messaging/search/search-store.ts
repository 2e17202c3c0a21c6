import type { Core } from '../../../chat/chat-host.js';
import { parseSearch, type SearchNode } from '../../../model/search-query.js';
import { withLiteralDashes, withLiteralNames } from '../../../model/search/literal-terms.js';
import { hasInvalidOr, rankedCount } from '../../../model/search/message-matcher.js';
import type { TextMatcher } from '../../../model/search/text-matcher.js';
import type { ReadRequest, Revision } from '../../../storage/kv/store.js';
import { Semaphore } from '../../../chat/concurrency/semaphore.js';
import { isGroupId } from '../../../chat/context/ids.js';
import type { Caller, Message } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { summaryOf } from '../../../chat/groups/open-group-list.js';
import { hasPreview, previewFor } from '../../../chat/membership/access.js';
import { readMessages } from '../../../chat/message-log/message-log.js';
import { PageBuilder } from '../../../chat/pagination/page-builder.js';
import { Pagination } from '../../../chat/pagination/pagination.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import type { SearchHit, SearchResults } from '../../../model/types.js';
import type { Indexer } from './indexer.js';
import type { PreviewableGroups } from './previewable-groups.js';
import { searchReasons } from './reasons.js';
import { SearchIndexError, type IndexResponse, type IndexQuery, type Place } from './search-index.js';
import type { SearchRequest } from './search-request.js';
import { SearchScope, type Wanted } from './search-scope.js';
import { searchedTexts } from './searched-texts.js';

const maxQuery = 1_000;
const defaultPage = 20;
/** Milliseconds after which a search returns what it has found. */
const patience = 1_000;
/** Maximum number of suggested messages that are read at once. */
const mostAtOnce = 250;
/** Number of searches that run at once, and milliseconds that the others wait for their turn. */
const atOnce = 4;
const maxWait = 700;
const unknownName: readonly ChatError['reason'][] = [
  'ACCOUNT_NOT_FOUND',
  'USERNAME_INVALID',
  'GROUP_NOT_FOUND',
  'HANDLE_INVALID',
];

type Found = { readonly place: Place; readonly message: Message };

/**
 * Finds messages. The index only suggests them: each is read from the store before it is shown, together with what
 * proves that the caller may see it (G11).
 */
export class SearchStore {
  private readonly turns = new Semaphore(atOnce);
  private readonly scope: SearchScope;

  constructor(
    private readonly core: Pick<
      Core,
      'context' | 'accesses' | 'directs' | 'handles' | 'views' | 'blockCache'
    >,
    private readonly indexer: Indexer,
    previewable: PreviewableGroups,
    /** Asks the other nodes' indexes, for as long as this one is being built. */
    private readonly askOthers?: (query: IndexQuery) => Promise<IndexResponse | undefined>,
  ) {
    this.scope = new SearchScope(core, previewable);
  }

  async find(caller: Caller, request: SearchRequest): Promise<SearchResults> {
    const { query, conversationId = '', since = 0, until = 0, bestFirst = false } = request;
    if (query.length > maxQuery) throw new ChatError(searchReasons.QUERY_TOO_LONG);
    const pageSize = request.pageSize === 0 ? defaultPage : request.pageSize;
    const about = ['search', caller.accountId, query, conversationId, since, until, bestFirst ? 1 : 0];
    const pagination = new Pagination(about, { ...request, pageSize }, ['number', 'text', 'number']);
    const isLimited = conversationId !== '' || since !== 0 || until !== 0;
    const pieces = withLiteralDashes(parseSearch(query), isLimited);
    validate(pieces, isLimited);
    const error = new ChatError('SEARCHES_TOO_MANY', { retryDelay: maxWait });
    return this.turns.run(
      async () => {
        const wanted = await this.resolve(caller, request, pieces);
        const results = await orUnavailable(
          bestFirst ? this.best(caller, wanted, pagination) : this.latest(caller, wanted, pagination),
        );
        return { ...results, hits: await this.withUnjoinedGroups(caller, results.hits, wanted) };
      },
      { most: maxWait, error },
    );
  }

  private async resolve(
    caller: Caller,
    request: SearchRequest,
    pieces: readonly SearchNode[],
  ): Promise<Wanted> {
    try {
      return await this.scope.of(caller, request, pieces);
    } catch (error) {
      const literal = withLiteralNames(pieces, request.query);
      if (!literal || !(error instanceof ChatError) || !unknownName.includes(error.reason)) throw error;
      return this.scope.of(caller, request, literal);
    }
  }

  /** Describes the groups that the caller has not joined, because clients have them in no list. */
  private async withUnjoinedGroups(
    { accountId }: Caller,
    hits: readonly SearchHit[],
    { unjoinedIds }: Wanted,
  ): Promise<readonly SearchHit[]> {
    const ids = [...new Set(hits.map(({ message }) => message.conversationId))].filter((id) =>
      unjoinedIds.has(id),
    );
    const queries = ids.map((id) => [tables.group.at(id), tables.groupHead.at(id)] as const);
    const rows = await read(this.core.context.store, queries);
    return hits.flatMap((hit) => {
      const id = hit.message.conversationId;
      if (!unjoinedIds.has(id)) return [hit];
      const [group, head] = rows[ids.indexOf(id)] ?? [];
      if (!group || !head || !hasPreview(group.record, head.record)) return [];
      return [{ ...hit, unjoinedGroup: summaryOf(id, group.record, head.record, accountId, undefined) }];
    });
  }

  private async latest(
    caller: Caller,
    wanted: Wanted,
    pagination: Pagination<['number', 'text', 'number']>,
  ): Promise<SearchResults> {
    const [time, id, seq] = pagination.position ?? [];
    const after = time === undefined || id === undefined || seq === undefined ? undefined : { time, id, seq };
    const page = pagination.begin<Found>();
    const { isCut, missingBefore } = await this.collect(caller, wanted, page, pagination.size + 1, after);
    const { items, nextPageToken } = pagination.finish(page, ({ place }) => [
      place.time,
      place.id,
      place.seq,
    ]);
    return { hits: toHits(items, wanted), nextPageToken, isCut, missingBefore };
  }

  /** Chooses the best among the latest matches. */
  private async best(
    caller: Caller,
    wanted: Wanted,
    pagination: Pagination<['number', 'text', 'number']>,
  ): Promise<SearchResults> {
    const found = new PageBuilder<Found>(Infinity, Infinity);
    const { isCut, missingBefore } = await this.collect(caller, wanted, found, rankedCount);
    const scored = found.items.map((one) => ({ one, score: wanted.matcher.scoreOf(one.message) }));
    const sorted = scored.sort((a, b) => b.score - a.score).map(({ one }) => one);
    const start = pagination.position?.[0] ?? 0;
    const { items, nextPageToken } = await pagination.page(
      sorted.slice(start),
      (last) => [sorted.indexOf(last) + 1, '', 0],
      (some) => toHits(some, wanted),
    );
    return { hits: items, nextPageToken, isCut, missingBefore };
  }

  /** Adds the latest matches after a place to `found`, until it is full or has at least `count`. */
  private async collect(
    caller: Caller,
    wanted: Wanted,
    found: PageBuilder<Found>,
    count: number,
    after?: Place,
  ): Promise<Pick<IndexResponse, 'isCut' | 'missingBefore'>> {
    const end = performance.now() + patience;
    let missingBefore = 0;
    let limit = Math.min(mostAtOnce, count + 10);
    for (let position = after, suggested = 0; ;) {
      const batch = await this.ask({ ...wanted.query, after: position, limit });
      const places = await this.withTerms(batch.places, wanted.matcher.text, wanted.query.revision);
      await found.fill(places, async (some) => this.read(caller, wanted, some));
      missingBefore = Math.max(missingBefore, batch.missingBefore);
      position = batch.places.length < limit ? undefined : batch.places.at(-1);
      const isDone = !position || found.isFull || found.items.length >= count;
      if (batch.isCut || isDone || performance.now() > end)
        return { isCut: batch.isCut || !isDone, missingBefore };
      // Some suggestions don't match. Ask for twice as many as the missing results take at the rate so far.
      suggested += limit;
      const needed = ((count - found.items.length) * suggested) / found.items.length;
      limit = Math.min(mostAtOnce, Math.ceil(2 * needed) + 10);
    }
  }

  /** The suggestions of this node's index, or of another one while it is behind. Throws SearchIndexError. */
  async ask(query: IndexQuery): Promise<IndexResponse> {
    const { indexer, askOthers } = this;
    const own = await indexer.find(query).catch((error: unknown) => {
      if (error instanceof SearchIndexError) return error;
      throw error;
    });
    if (!(own instanceof SearchIndexError) && own.behind.length === 0) return own;
    const other = await askOthers?.(query);
    if (other) return other;
    if (own instanceof SearchIndexError) throw own;
    return own;
  }

  /** Leaves out most messages that don't match, because everything about a message takes much longer to read. */
  private async withTerms(
    places: readonly Place[],
    text: TextMatcher,
    revision: Revision,
  ): Promise<readonly Place[]> {
    const near = {
      read: async (requests: readonly ReadRequest[]) =>
        this.core.context.store.read(requests, { atLeast: revision }),
    };
    const stretches = places.map(({ id, seq }) => ({ id, from: seq }));
    const { messages } = await readMessages(near, stretches);
    return places.filter((_, i) => {
      const record = messages[i]?.[0]?.record;
      return record && text.matches(searchedTexts(record));
    });
  }

  /** Those of the messages that the caller may see, and that match. */
  private async read(caller: Caller, wanted: Wanted, places: readonly Place[]): Promise<readonly Found[]> {
    const { views, blockCache } = this.core;
    const { accountId } = caller;
    const byId = new Map<string, number[]>();
    for (const { id, seq } of places) byId.set(id, [...(byId.get(id) ?? []), seq]);
    const blocked = await blockCache.by(accountId);
    const messages = new Map<string, Message>();
    await Promise.all(
      [...byId].map(async ([id, seqs]) => {
        for (const message of (await views.read(accountId, id, seqs, previewFor(caller))) ?? []) {
          if (!isGroupId(id) || !blocked.has(message.senderId)) messages.set(`${id} ${message.seq}`, message);
        }
      }),
    );
    return places.flatMap((place) => {
      const message = messages.get(`${place.id} ${place.seq}`);
      return message && matches(message, wanted) ? [{ place, message }] : [];
    });
  }
}

/** Refuses what cannot be searched. `isLimited`: the request has a conversation or times besides its query. */
function validate(pieces: readonly SearchNode[], isLimited: boolean): void {
  if (!isLimited && pieces.length === 0) throw new ChatError(searchReasons.QUERY_MISSING);
  if (hasInvalidOr(pieces)) throw new ChatError(searchReasons.QUERY_OR_INVALID);
}

function matches(message: Message, wanted: Wanted): boolean {
  return !wanted.excludedSenderIds.includes(message.senderId) && wanted.matcher.matches(message);
}

function toHits(found: readonly Found[], { matcher }: Wanted): readonly SearchHit[] {
  return found.map(({ message }) => ({ message, excerpt: matcher.excerptOf(message) }));
}

/** Throws SEARCH_UNAVAILABLE if the index is broken or switched off. */
export async function orUnavailable<T>(search: Promise<T>): Promise<T> {
  try {
    return await search;
  } catch (cause) {
    if (!(cause instanceof SearchIndexError)) throw cause;
    throw new ChatError(searchReasons.SEARCH_UNAVAILABLE, { cause, retryDelay: 1_000 });
  }
}
