import { defineFeature } from '../define-feature.js';
import { DraftStore } from './draft-store.js';
import { draftRoutes } from './routes.js';
import { draftTables } from './tables.js';

export const draftsFeature = defineFeature({
  tables: draftTables,
  routes: draftRoutes,
  create: (parts) => ({
    services: { drafts: new DraftStore(parts) },
    hooks: { memberRows: (accountId, groupId) => [draftTables.draft.at(accountId, groupId)] },
  }),
});
