import { defineFeature } from '../define-feature.js';
import { DraftStore } from './draft-store.js';
import { draftRoutes } from './routes.js';

export const draftsFeature = defineFeature({
  routes: draftRoutes,
  create: (parts) => ({ services: { drafts: new DraftStore(parts.context, parts.accesses) } }),
});
