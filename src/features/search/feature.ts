import { defineFeature } from '../define-feature.js';
import { createSearch } from './create-search.js';
import type { SearchOptions } from './create-search.js';
import { searchRoutes } from './routes.js';

type SearchFeatureOptions = {
  /** Default: messages can't be searched. */
  readonly search?: SearchOptions;
};

export const searchFeature = defineFeature({
  routes: searchRoutes,
  create(parts, options: SearchFeatureOptions) {
    const { indexer, ...services } = createSearch(parts, options.search);
    const indexing = {
      start() {
        if (options.search?.index) indexer.start(parts.incarnation());
      },
      take: indexer.take.bind(indexer),
      close: async () => indexer.close(),
    };
    return { services, jobs: [indexing], hooks: { onConversation: (id) => indexer.note(id) } };
  },
});
