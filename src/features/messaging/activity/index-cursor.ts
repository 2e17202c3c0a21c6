import type { Time } from '../../../chat/context/types.js';
import { SearchIndexError, type IndexQuery, type IndexResponse, type Place } from '../search/search-index.js';
import type { ActivityReader, Examined } from './activity-reader.js';

export type Suggest = (query: IndexQuery) => Promise<IndexResponse>;

/** Milliseconds that one call waits for the index in all. */
const patience = 2_000;
const limit = 100;

/** The last suggestion that was read. */
type Position = Place | 'start' | 'end';

/** Walks back in time through what the search index suggests: keyword hits, and imported mentions, which have no rows. */
export class IndexCursor {
  /** The index has not answered in full during this call. */
  incomplete = false;
  private position: Position = 'start';
  /** Nothing is missing up to here. */
  private confirmed: Position = 'start';
  private spent = 0;

  constructor(private readonly suggest: Suggest) {}

  /** Begins a call, which asks again for what the last one may have missed. */
  begin(): void {
    this.position = this.confirmed;
    this.incomplete = false;
    this.spent = 0;
  }

  /** Reads further messages. Undefined if all from `time` on have been read, or the index has failed. */
  async advance(reader: ActivityReader, time: Time): Promise<readonly Examined[] | undefined> {
    const { position } = this;
    if (reader.groups.size === 0) return undefined;
    if (position === 'end' || (position !== 'start' && position.time < time)) return undefined;
    const begun = performance.now();
    const response = await this.ask(queryOf(reader, position === 'start' ? undefined : position));
    this.incomplete ||= !response || response.isCut || response.behind.length > 0;
    this.position = response?.places[limit - 1] ?? 'end';
    if (!this.incomplete) this.confirmed = this.position;
    const examined = await reader.examine(response?.places ?? []);
    this.spent += performance.now() - begun;
    return examined;
  }

  private async ask(query: IndexQuery): Promise<IndexResponse | undefined> {
    if (this.spent >= patience) return undefined;
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<undefined>((resolve) => {
      timer = setTimeout(() => resolve(undefined), patience - this.spent);
    });
    try {
      return await Promise.race([this.suggest(query), timeout]);
    } catch (error) {
      if (error instanceof SearchIndexError) return undefined;
      throw error;
    } finally {
      clearTimeout(timer);
    }
  }
}

function queryOf({ groups, keywords }: ActivityReader, after: Place | undefined): IndexQuery {
  const accesses = Array.from(groups.values(), ({ access }) => access);
  const names = new Set(accesses.map(({ member }) => `@${member.username}`));
  return {
    terms: [],
    has: [],
    // The index has single letters only as whole words.
    anyOf: [[...names, ...keywords.words].map((text) => ({ text, isPrefix: text.length > 1 }))],
    conversations: accesses.map(({ id, head, readable }) => ({
      id,
      readable,
      last: head.seq,
      lastTime: head.lastTime,
      changes: head.deletions,
    })),
    after,
    limit,
    revision: accesses.reduce((highest, { headRevision }) => Math.max(highest, headRevision), 0),
  };
}
