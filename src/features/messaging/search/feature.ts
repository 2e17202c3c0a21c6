import { defineFeature } from '../../define-feature.js';
import { Indexer, type IndexerOptions } from './indexer.js';
import { PreviewableGroups } from './previewable-groups.js';
import { searchRoutes } from './routes.js';
import { noIndex, type IndexQuery, type IndexResponse, type SearchIndex } from './search-index.js';
import { SearchStore, orUnavailable } from './search-store.js';

export type SearchOptions = IndexerOptions & {
  /** Default: only the other nodes are asked. */
  readonly index?: SearchIndex;
  /** Asks the other nodes' indexes. Undefined if none of them can answer. */
  readonly askOthers?: (query: IndexQuery) => Promise<IndexResponse | undefined>;
};

type SearchFeatureOptions = {
  /** Default: messages can't be searched. */
  readonly search?: SearchOptions;
};

export const searchFeature = defineFeature({
  routes: searchRoutes,
  create(parts, options: SearchFeatureOptions) {
    const { index, askOthers, ...indexing } = options.search ?? {};
    const indexer = new Indexer(parts, index ?? noIndex, indexing);
    const previewable = new PreviewableGroups(parts.context.store);
    return {
      services: {
        search: new SearchStore(parts, indexer, previewable, askOthers),
        askIndex: async (query: IndexQuery) => orUnavailable(indexer.find(query)),
      },
      jobs: [index && indexer, previewable],
      hooks: { onConversation: (id) => indexer.note(id) },
    };
  },
});
