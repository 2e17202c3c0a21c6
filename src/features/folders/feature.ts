import { defineFeature } from '../define-feature.js';
import { FolderStore } from './folder-store.js';
import { folderTables } from './tables.js';

export const foldersFeature = defineFeature({
  tables: folderTables,
  create: (parts) => ({ services: { folders: new FolderStore(parts.context, parts.accesses) } }),
});
