import { defineFeature } from '../define-feature.js';
import { FolderStore } from './folder-store.js';
import { folderReasons } from './reasons.js';
import { folderRoutes } from './routes.js';
import { folderTables } from './tables.js';

export const foldersFeature = defineFeature({
  tables: folderTables,
  reasons: folderReasons,
  routes: folderRoutes,
  create: (parts) => ({ services: { folders: new FolderStore(parts.context, parts.accesses) } }),
});
