import { defineFeature } from '../define-feature.js';
import { FolderStore } from './folder-store.js';
import { folderRoutes } from './routes.js';
import { folderTables } from './tables.js';

export const foldersFeature = defineFeature({
  tables: folderTables,
  routes: folderRoutes,
  create: (parts) => ({ services: { folders: new FolderStore(parts) } }),
});
