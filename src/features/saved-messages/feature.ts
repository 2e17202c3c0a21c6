import { defineFeature } from '../define-feature.js';
import { SavedStore } from './saved-store.js';

export const savedMessagesFeature = defineFeature({
  create: (parts) => ({ services: { saved: new SavedStore(parts.context, parts.views) } }),
});
