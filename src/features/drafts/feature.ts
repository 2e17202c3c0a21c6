import { defineFeature } from '../define-feature.js';
import { DraftStore } from './draft-store.js';

export const draftsFeature = defineFeature({
  create: (parts) => ({ services: { drafts: new DraftStore(parts.context, parts.accesses) } }),
});
