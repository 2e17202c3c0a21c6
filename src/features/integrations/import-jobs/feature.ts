import type { Importer } from '../../../model/importing/importer.js';
import { defineFeature } from '../../define-feature.js';
import { filesFeature } from '../../messaging/files/feature.js';
import { importsFeature } from '../imports/feature.js';
import { importJobActions } from './audit-actions.js';
import { ExportFolder } from './export-folder.js';
import { exportEndpoint } from './export-requests.js';
import { ExportUploads } from './export-uploads.js';
import { ImportJobs } from './import-jobs.js';
import { JobRunner } from './job-runner.js';
import { importJobRoutes } from './routes.js';
import { importJobTables } from './tables.js';

export type ImportJobOptions = {
  /** Default: this node takes no exports. */
  readonly importing?: {
    /** For uploaded exports. Whatever else is in it gets deleted. */
    readonly folder: string;
    /** Bytes that have to stay free on that disk. */
    readonly reserve: number;
    /** The node's name; '' for a single server. */
    readonly node: string;
    readonly importer: Importer;
  };
};

export const importJobsFeature = defineFeature({
  needs: [filesFeature, importsFeature],
  tables: importJobTables,
  routes: importJobRoutes,
  endpoints: [exportEndpoint],
  auditActions: importJobActions,
  create: (parts, { importing }: ImportJobOptions) => {
    const folder = importing && new ExportFolder(importing.folder, importing.reserve);
    const importRunner = folder && new JobRunner(parts, folder, importing.importer);
    return {
      services: {
        importRunner,
        importJobs: new ImportJobs(parts),
        exportUploads: new ExportUploads(parts, folder, importing?.node ?? ''),
      },
      jobs: [importRunner],
    };
  },
});
