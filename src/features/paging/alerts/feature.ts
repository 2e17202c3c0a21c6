import { defineFeature } from '../../define-feature.js';
import { botsFeature } from '../../integrations/bots/feature.js';
import { noticesFeature } from '../notices/feature.js';
import { alertSecrets } from './secrets.js';
import { StormJob } from './storm-job.js';
import { alertTables } from './tables.js';
import { AlertTimers } from './alert-timers.js';
import { Alerts } from './alerts.js';
import { OwnerNotices } from './owner-notices.js';

/** The alerts of monitoring tools, heartbeat monitors and health conditions (docs/development/design/alerts.md). */
export const alertsFeature = defineFeature({
  needs: [botsFeature, noticesFeature],
  tables: alertTables,
  secrets: alertSecrets,
  create(parts) {
    const ownerNotices = new OwnerNotices(parts);
    const alerts = new Alerts({ ...parts, ownerNotices });
    const alertTimers = new AlertTimers({ ...parts, alerts, ownerNotices });
    const stormJob = new StormJob({ ...parts, ownerNotices });
    return { services: { alerts, alertTimers, ownerNotices, stormJob }, jobs: [alertTimers, stormJob] };
  },
});
