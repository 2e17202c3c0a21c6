import { adminFeature } from '../../workspace/admin/feature.js';
import { defineFeature } from '../../define-feature.js';
import { emailInvitationsFeature } from '../email-invitations/feature.js';
import { notificationsFeature } from '../../messaging/notifications/feature.js';
import { singleSignOnFeature } from '../single-sign-on/feature.js';
import { scimActions } from './audit-actions.js';
import { scimGroupLines, scimUserField } from './export-lines.js';
import { scimRoutes } from './routes.js';
import { ScimAccess } from './scim-access.js';
import { ScimGroups } from './scim-groups.js';
import { scimEndpoint } from './scim-requests.js';
import { ScimUsers } from './scim-users.js';
import { scimSecrets } from './secrets.js';
import { scimTables } from './tables.js';

export const scimFeature = defineFeature({
  needs: [adminFeature, emailInvitationsFeature, notificationsFeature, singleSignOnFeature],
  tables: scimTables,
  routes: scimRoutes,
  endpoints: [scimEndpoint],
  secrets: scimSecrets,
  auditActions: scimActions,
  exportLines: [scimUserField, scimGroupLines],
  create(parts) {
    const access = new ScimAccess(parts);
    const groups = new ScimGroups(parts);
    const users = new ScimUsers({ ...parts, groups });
    return {
      services: { scim: { access, users, groups } },
      jobs: [access.job],
      hooks: {
        accountState: async (accountId, state) => users.noteState(accountId, state),
        forgetAccount: async (accountId) => users.forget(accountId),
        provisionedAccount: async (person) => users.matching.recognize(person),
      },
    };
  },
});
