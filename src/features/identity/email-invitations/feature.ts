import { adminFeature } from '../../workspace/admin/feature.js';
import { defineFeature } from '../../define-feature.js';
import { notificationsFeature } from '../../messaging/notifications/feature.js';
import { singleSignOnFeature } from '../single-sign-on/feature.js';
import { Arrivals } from './arrivals.js';
import { inviteeActions } from './audit-actions.js';
import { EmailInvitations } from './email-invitations.js';
import { FailureWatch } from './failure-watch.js';
import { InvitationSender } from './invitation-sender.js';
import { emailInvitationRoutes } from './routes.js';
import { inviteeSecrets } from './secrets.js';
import { inviteeTables } from './tables.js';

export const emailInvitationsFeature = defineFeature({
  needs: [adminFeature, notificationsFeature, singleSignOnFeature],
  tables: inviteeTables,
  routes: emailInvitationRoutes,
  secrets: inviteeSecrets,
  auditActions: inviteeActions,
  create(parts) {
    const emailInvitations = new EmailInvitations(parts);
    const arrivals = new Arrivals(parts);
    const invitationSender = new InvitationSender(parts);
    const invitationFailures = new FailureWatch(parts);
    return {
      services: { emailInvitations, arrivals, invitationSender, invitationFailures },
      jobs: [invitationSender.job, invitationSender.pruning, invitationFailures],
      hooks: {
        async accountState(accountId, state) {
          if (state === 'disabled') await emailInvitations.endLinksOf(accountId);
        },
        claimAccount: async (claim) => arrivals.claim(claim),
        forgetAccount: async (accountId) => emailInvitations.forget(accountId),
      },
    };
  },
});
