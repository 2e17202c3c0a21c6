import { defineFeature } from '../../define-feature.js';
import { savedMessageRoutes } from './routes.js';
import { SavedStore } from './saved-store.js';
import { savedTables } from './tables.js';

export const savedMessagesFeature = defineFeature({
  tables: savedTables,
  routes: savedMessageRoutes,
  create: (parts) => ({ services: { saved: new SavedStore(parts) } }),
});
