import { defineFeature } from '../define-feature.js';
import { savedReasons } from './reasons.js';
import { savedMessageRoutes } from './routes.js';
import { SavedStore } from './saved-store.js';

export const savedMessagesFeature = defineFeature({
  reasons: savedReasons,
  routes: savedMessageRoutes,
  create: (parts) => ({ services: { saved: new SavedStore(parts.context, parts.views) } }),
});
