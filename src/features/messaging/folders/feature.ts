import { defineFeature } from '../../define-feature.js';
import { foldersInAccountFile } from './account-file.js';
import { foldersField } from './export-lines.js';
import { FolderStore } from './folder-store.js';
import { folderRoutes } from './routes.js';
import { folderTables } from './tables.js';

export const foldersFeature = defineFeature({
  tables: folderTables,
  routes: folderRoutes,
  exportLines: [foldersField],
  create: (parts) => ({
    services: { folders: new FolderStore(parts) },
    hooks: { accountFile: foldersInAccountFile(parts.context) },
  }),
});
