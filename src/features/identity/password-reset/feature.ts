import { adminFeature } from '../../workspace/admin/feature.js';
import { defineFeature } from '../../define-feature.js';
import { notificationsFeature } from '../../messaging/notifications/feature.js';
import { singleSignOnFeature } from '../single-sign-on/feature.js';
import { passwordResetActions } from './audit-actions.js';
import { EmailedLinks } from './emailed-links.js';
import { passwordResetField } from './export-lines.js';
import { ResetEmails } from './reset-emails.js';
import { ResetRequests } from './reset-requests.js';
import { passwordResetRoutes } from './routes.js';
import { passwordResetTables } from './tables.js';

export const passwordResetFeature = defineFeature({
  needs: [adminFeature, notificationsFeature, singleSignOnFeature],
  tables: passwordResetTables,
  routes: passwordResetRoutes,
  auditActions: passwordResetActions,
  exportLines: [passwordResetField],
  create(parts) {
    const { context, mailer, resets } = parts;
    const links = new EmailedLinks(parts);
    const emails = new ResetEmails(context, mailer, links);
    const resetRequests = new ResetRequests({ ...parts, emails });
    resets.addSource(links);
    resets.onReset(async (accountId, username) => resetRequests.announce(accountId, username));
    return {
      services: { resetRequests },
      jobs: [resetRequests.timers],
      hooks: {
        accountState: async (accountId) => links.endAll(accountId),
        forgetAccount: async (accountId) => links.endAll(accountId),
      },
    };
  },
});
