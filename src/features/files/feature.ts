import { defineFeature } from '../define-feature.js';
import { createFiles, noFiles } from './create-files.js';
import type { FileOptions } from './create-files.js';
import { fileRoutes } from './routes.js';
import { quotaTables } from './tables.js';

type FilesFeatureOptions = {
  /** Default: there can be no files. */
  readonly files?: FileOptions;
};

export const filesFeature = defineFeature({
  tables: quotaTables,
  routes: fileRoutes,
  create(parts, options: FilesFeatureOptions) {
    const services = createFiles(parts, options.files ?? noFiles);
    return { services, jobs: [services.collector] };
  },
});
