import type { Route } from '../../rpc/route.js';
import { acceptServiceInvitation } from './accept-service-invitation.js';
import { addAccount } from './add-account.js';
import { archiveGroup } from './archive-group.js';
import { assignGroupOwner } from './assign-group-owner.js';
import { confirmDate } from './confirm-date.js';
import { createResetLink } from './create-reset-link.js';
import { createServiceInvitation } from './create-service-invitation.js';
import { disableAccount } from './disable-account.js';
import { dismissServiceReport } from './dismiss-service-report.js';
import { enableAccount } from './enable-account.js';
import { endSessions } from './end-sessions.js';
import { eraseMessages } from './erase-messages.js';
import { exportManagedAccount } from './export-managed-account.js';
import { getLastBackup } from './get-last-backup.js';
import { getServiceRole } from './get-service-role.js';
import { getServiceSettings } from './get-service-settings.js';
import { getServiceSetup } from './get-service-setup.js';
import { listAuditLog } from './list-audit-log.js';
import { listLegalHolds } from './list-legal-holds.js';
import { listManagedAccounts } from './list-managed-accounts.js';
import { listManagedGroups } from './list-managed-groups.js';
import { listServiceInvitations } from './list-service-invitations.js';
import { listServiceReports } from './list-service-reports.js';
import { noteBackup } from './note-backup.js';
import { releaseUsername } from './release-username.js';
import { removeAccount } from './remove-account.js';
import { resetSecondFactor } from './reset-second-factor.js';
import { revokeServiceInvitation } from './revoke-service-invitation.js';
import { sendTestMail } from './send-test-mail.js';
import { setGroupRetention } from './set-group-retention.js';
import { setLegalHold } from './set-legal-hold.js';
import { setLogLevel } from './set-log-level.js';
import { setServiceRole } from './set-service-role.js';
import { silenceAccount } from './silence-account.js';
import { updateServiceSettings } from './update-service-settings.js';
import { updateServiceSetup } from './update-service-setup.js';

/** The methods for administrators. */
export const adminRoutes: readonly Route[] = [
  acceptServiceInvitation,
  addAccount,
  createResetLink,
  createServiceInvitation,
  disableAccount,
  dismissServiceReport,
  enableAccount,
  endSessions,
  resetSecondFactor,
  eraseMessages,
  exportManagedAccount,
  getServiceRole,
  getServiceSettings,
  getServiceSetup,
  listAuditLog,
  listManagedAccounts,
  listManagedGroups,
  listServiceInvitations,
  listServiceReports,
  releaseUsername,
  removeAccount,
  revokeServiceInvitation,
  setLegalHold,
  listLegalHolds,
  setGroupRetention,
  assignGroupOwner,
  archiveGroup,
  getLastBackup,
  noteBackup,
  sendTestMail,
  setLogLevel,
  confirmDate,
  setServiceRole,
  silenceAccount,
  updateServiceSettings,
  updateServiceSetup,
];
