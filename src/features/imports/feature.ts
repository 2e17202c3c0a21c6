import { adminFeature } from '../admin/feature.js';
import { defineFeature } from '../define-feature.js';
import { emojiFeature } from '../emoji/feature.js';
import { noFiles } from '../files/create-files.js';
import type { FileOptions } from '../files/create-files.js';
import { filesFeature } from '../files/feature.js';
import { createImports } from './create-imports.js';
import { importRoutes } from './routes.js';
import { importTables } from './tables.js';

type ImportsFeatureOptions = {
  /** Default: there can be no files. */
  readonly files?: FileOptions;
};

export const importsFeature = defineFeature({
  needs: [adminFeature, emojiFeature, filesFeature],
  tables: importTables,
  routes: importRoutes,
  create: (parts, options: ImportsFeatureOptions) => ({
    services: { imports: createImports(parts, options.files ?? noFiles) },
  }),
});
