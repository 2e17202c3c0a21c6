import { defineFeature } from '../../define-feature.js';
import { savedMessagesFeature } from '../saved-messages/feature.js';
import { DraftStore } from './draft-store.js';
import { personalLines } from './export-lines.js';
import { draftRoutes } from './routes.js';
import { draftTables } from './tables.js';

export const draftsFeature = defineFeature({
  // They share a line of an export.
  needs: [savedMessagesFeature],
  tables: draftTables,
  routes: draftRoutes,
  exportLines: [personalLines],
  create: (parts) => ({
    services: { drafts: new DraftStore(parts) },
    hooks: { memberRows: (accountId, groupId) => [draftTables.draft.at(accountId, groupId)] },
  }),
});
