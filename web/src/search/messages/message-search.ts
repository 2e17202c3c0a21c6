import { ClientError } from '../../../../src/client/client-error.js';
import { Observable } from '../../../../src/client/async/observable.js';
import type { SearchRequest } from '../../../../src/client/rpc/search-client.js';
import type { ChatEvent, SearchHit, SearchResults, Time } from '../../../../src/client/types.js';
import { readingProblem } from '../../ui/feedback/error-text.js';

export type FoundMessages = {
  /** Latest message first. */
  readonly hits: readonly SearchHit[];
  readonly hasMore: boolean;
  readonly loading: boolean;
  /** Why the last page could not be loaded. Empty if there was no problem. Trying again can help if `hasMore` is true. */
  readonly problem: string;
  /** The search took too long, and there may be more results. */
  readonly isCut: boolean;
  /** Messages from before this time may be missing; 0: none. */
  readonly missingBefore: Time;
  /** Some messages on the pages so far couldn't be decrypted. */
  readonly hasUndecrypted: boolean;
};

type Read = (request: SearchRequest, options: { readonly signal: AbortSignal }) => Promise<SearchResults>;

export const noMessages: FoundMessages = {
  hits: [],
  hasMore: false,
  loading: false,
  problem: '',
  isCut: false,
  missingBefore: 0,
  hasUndecrypted: false,
};

/** Text that has no words for the server, such as a single quotation mark. */
const wordless = new Set(['QUERY_MISSING']);

/** Finds messages, page by page. */
export class MessageSearch {
  private state: FoundMessages = { ...noMessages, hasMore: true };
  private readonly view = new Observable(() => this.state);
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;
  private readonly stop = new AbortController();
  private pageToken = '';
  /** What has happened while a page was loading. The page can be older. */
  private readonly meanwhile: ChatEvent[] = [];

  constructor(
    private readonly read: Read,
    readonly request: SearchRequest,
  ) {}

  close(): void {
    this.stop.abort();
  }

  get closed(): boolean {
    return this.stop.signal.aborted;
  }

  async loadMore(): Promise<void> {
    if (this.state.loading || !this.state.hasMore) return;
    this.set({ loading: true, problem: '' });
    const { signal } = this.stop;
    try {
      const page = await this.read({ ...this.request, pageToken: this.pageToken }, { signal });
      signal.throwIfAborted();
      this.pageToken = page.nextPageToken;
      this.set({
        hits: [...this.state.hits, ...page.hits],
        hasMore: page.nextPageToken !== '',
        loading: false,
        isCut: page.isCut,
        missingBefore: page.missingBefore,
        hasUndecrypted: this.state.hasUndecrypted || page.hasUndecrypted === true,
      });
      for (const event of this.meanwhile.splice(0)) this.apply(event);
    } catch (error) {
      if (signal.aborted) return;
      if (!(error instanceof ClientError)) throw error;
      if (wordless.has(error.reason)) this.set(noMessages);
      else if (error.worthRepeating) this.set({ loading: false, problem: readingProblem(error) });
      // For example, nobody has the name in a filter.
      else this.set({ ...noMessages, problem: error.message });
    }
  }

  /** Removes what the user may no longer see. */
  apply(event: ChatEvent): void {
    if (this.state.loading) this.meanwhile.push(event);
    const isGone = ({ message: { conversationId, seq } }: SearchHit) =>
      (event.type === 'conversationLeft' && event.conversationId === conversationId) ||
      (event.type === 'messageDeleted' &&
        event.conversationId === conversationId &&
        event.seqs.includes(seq));
    if (this.state.hits.some(isGone)) this.set({ hits: this.state.hits.filter((hit) => !isGone(hit)) });
  }

  /** Whether the results may be others after an event. */
  isOutdatedBy(event: ChatEvent): boolean {
    if (event.type === 'blocksChanged' || event.type === 'resync') return true;
    if (event.type !== 'messageChanged') return false;
    const { conversationId, seq } = event.message;
    return this.state.hits.some(
      ({ message }) => message.conversationId === conversationId && message.seq === seq,
    );
  }

  private set(change: Partial<FoundMessages>): void {
    this.state = { ...this.state, ...change };
    this.view.changed();
  }
}
