import { defineFeature } from '../../define-feature.js';
import { FileCollector } from './file-collector.js';
import { noFiles, type FilesFeatureOptions } from './file-options.js';
import { FileQuota } from './file-quota.js';
import { FileStore } from './file-store.js';
import { quotaRows } from './export-lines.js';
import { filesPath } from './file-paths.js';
import { fileEndpoint, takeFile } from './file-requests.js';
import { fileRoutes } from './routes.js';
import { quotaTables } from './tables.js';

export const filesFeature = defineFeature({
  tables: quotaTables,
  routes: fileRoutes,
  endpoints: [fileEndpoint(filesPath, takeFile)],
  exportLines: [quotaRows],
  create(parts, { files: options = noFiles }: FilesFeatureOptions) {
    const space = new FileQuota(parts.context.store, options.limits.person);
    const collector = new FileCollector(parts.context, options.contents, space, parts.attachments);
    return {
      services: { files: new FileStore(parts, options, space), collector },
      jobs: [collector],
      hooks: { beforePackingUploads: async (uploads) => space.settle(uploads) },
    };
  },
});
