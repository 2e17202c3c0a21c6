import { defineFeature } from '../../define-feature.js';
import { botsFeature } from '../../integrations/bots/feature.js';
import { noticesFeature } from '../notices/feature.js';
import { alertSecrets } from './secrets.js';
import { StormJob } from './storm-job.js';
import { alertTables } from './tables.js';

export const alertsFeature = defineFeature({
  needs: [botsFeature, noticesFeature],
  tables: alertTables,
  secrets: alertSecrets,
  create(parts) {
    const stormJob = new StormJob(parts);
    return { services: { stormJob }, jobs: [stormJob] };
  },
});
