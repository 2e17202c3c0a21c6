import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import { adminFeature } from '../../workspace/admin/feature.js';
import { contactMethodsFeature } from '../contact-methods/feature.js';
import { defineFeature } from '../../define-feature.js';
import { encryptionKeysFeature } from '../../identity/encryption-keys/feature.js';
import { notificationsFeature } from '../../messaging/notifications/feature.js';
import { escalationFeature } from '../escalation/feature.js';
import { drillsInAccountFile } from './account-file.js';
import { acknowledgeEndpoint } from './acknowledge-requests.js';
import { drillActions } from './audit-actions.js';
import { DrillAnswers } from './drill-answers.js';
import { DrillChannels } from './drill-channels.js';
import { DrillPages } from './drill-pages.js';
import { forgetDrills } from './drill-rows.js';
import { DrillSender } from './drill-sender.js';
import { DrillStore } from './drill-store.js';
import { ExpiryWarnings } from './expiry-warnings.js';
import { drillLines } from './export-lines.js';
import { drillRoutes } from './routes.js';
import { drillTables } from './tables.js';

export const drillsFeature = defineFeature({
  needs: [
    adminFeature,
    contactMethodsFeature,
    encryptionKeysFeature,
    escalationFeature,
    notificationsFeature,
  ],
  tables: drillTables,
  routes: drillRoutes,
  endpoints: [acknowledgeEndpoint],
  auditActions: drillActions,
  exportLines: [drillLines],
  create(parts) {
    const { context } = parts;
    const answers = new DrillAnswers(context);
    const drillPages = new DrillPages(context, answers);
    parts.contactPager.addSource('drill', drillPages);
    const sender = new DrillSender(
      context,
      new DrillChannels({ ...parts, answers, drillPages }),
      parts.outbox,
    );
    const warnings = new ExpiryWarnings({ ...parts, answers });
    const drillJob = new SingletonJob(parts, {
      name: 'drills',
      interval: 5_000,
      run: async () => sender.round(),
    });
    const warningJob: SingletonJob = new SingletonJob(parts, {
      name: 'expiry_warnings',
      interval: 3_600_000,
      run: async () => warnings.round(() => warningJob.mayContinue),
    });
    return {
      services: {
        drills: { admin: new DrillStore(context, parts.service, parts.setup), answers, sender, warnings },
      },
      jobs: [drillJob, warningJob],
      hooks: {
        accountFile: drillsInAccountFile(context),
        forgetAccount: async (accountId) => forgetDrills(context.store, accountId),
      },
    };
  },
});
