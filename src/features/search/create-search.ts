import type { BlockCache } from '../../chat/blocking/block-cache.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import type { GroupHandles } from '../../chat/conversations/group-handles.js';
import type { Accesses } from '../../chat/membership/access.js';
import type { DirectConversations } from '../../chat/membership/direct-conversations.js';
import type { MessageViews } from '../../chat/message-views/message-views.js';
import { Indexer } from './indexer.js';
import type { IndexerOptions } from './indexer.js';
import type { IndexResponse, IndexQuery, SearchIndex } from './search-index.js';
import { SearchIndexError } from './search-index.js';
import { SearchScope } from './search-scope.js';
import { SearchStore, orUnavailable } from './search-store.js';
import type { Search } from './search.js';

const refuse = async (): Promise<never> => Promise.reject(new SearchIndexError('there is no search index'));

/** For servers without search. */
const noIndex: SearchIndex = {
  begin: () => undefined,
  parts: refuse,
  write: refuse,
  find: refuse,
  known: refuse,
  size: refuse,
  merge: refuse,
  close: async () => Promise.resolve(),
};

export type SearchOptions = IndexerOptions & {
  /** Default: only the other nodes are asked. */
  readonly index?: SearchIndex;
  /** Asks the other nodes' indexes. Undefined if none of them can answer. */
  readonly askOthers?: (query: IndexQuery) => Promise<IndexResponse | undefined>;
};

type SearchDependencies = {
  readonly context: ChatContext;
  readonly accesses: Accesses;
  readonly blockCache: BlockCache;
  readonly directs: DirectConversations;
  readonly handles: GroupHandles;
  readonly views: MessageViews;
};

export type SearchModule = {
  readonly search: Search;
  readonly indexer: Indexer;
  readonly askIndex: (query: IndexQuery) => Promise<IndexResponse>;
  readonly suggest: SearchStore['ask'];
};

export function createSearch(dependencies: SearchDependencies, options: SearchOptions = {}): SearchModule {
  const { context, accesses, blockCache, directs, handles, views } = dependencies;
  const { index = noIndex, askOthers, ...indexing } = options;
  const indexer = new Indexer(context, index, indexing);
  const scope = new SearchScope(context, accesses, directs, handles);
  const search = new SearchStore({
    store: context.store,
    scope,
    indexer,
    views,
    blocks: blockCache,
    askOthers,
  });
  return {
    search,
    suggest: async (query) => search.ask(query),
    indexer,
    askIndex: async (query) => orUnavailable(indexer.find(query)),
  };
}
