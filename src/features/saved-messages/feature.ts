import { defineFeature } from '../define-feature.js';
import { savedMessageRoutes } from './routes.js';
import { SavedStore } from './saved-store.js';

export const savedMessagesFeature = defineFeature({
  routes: savedMessageRoutes,
  create: (parts) => ({ services: { saved: new SavedStore(parts.context, parts.views) } }),
});
