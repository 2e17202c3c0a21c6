import { adminFeature } from '../admin/feature.js';
import { defineFeature } from '../../define-feature.js';
import { filesFeature } from '../../messaging/files/feature.js';
import { stickersFeature } from '../../messaging/stickers/feature.js';
import { holdActions } from './audit-actions.js';
import { LegalHolds } from './legal-holds.js';
import { Retention, type RetentionOptions } from './retention.js';
import { retentionRoutes } from './routes.js';
import { retentionTables } from './tables.js';

type RetentionFeatureOptions = {
  /** How long messages are kept. Default: for ever. */
  readonly retention?: RetentionOptions;
};

export const retentionFeature = defineFeature({
  needs: [adminFeature, filesFeature, stickersFeature],
  tables: retentionTables,
  routes: retentionRoutes,
  auditActions: holdActions,
  create(parts, options: RetentionFeatureOptions) {
    const holds = new LegalHolds(parts);
    const retention = new Retention({ ...parts, holds }, options.retention ?? {});
    return { services: { holds }, jobs: [retention.job] };
  },
});
