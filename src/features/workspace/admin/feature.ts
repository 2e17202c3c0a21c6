import { defineFeature } from '../../define-feature.js';
import { AccountDecisions } from './account-decisions.js';
import { AccountOrders } from './account-orders.js';
import { adminAccountRoutes } from './account-routes.js';
import { setupField } from './export-lines.js';
import { Administration } from './administration.js';
import { adminActions } from './audit-actions.js';
import { AuditLog } from './audit-log.js';
import { GroupAdministration } from './group-administration.js';
import { GroupList } from './group-list.js';
import { adminGroupRoutes } from './group-routes.js';
import { adminInvitationRoutes } from './invitation-routes.js';
import { JoinAuditLog } from './join-audit-log.js';
import { LastBackup } from './last-backup.js';
import { PasswordResets } from './password-resets.js';
import { ServiceInvitations } from './service-invitations.js';
import { adminSettingsRoutes } from './settings-routes.js';
import { SetupStore } from './setup-store.js';
import { adminTables } from './tables.js';

export const adminFeature = defineFeature({
  tables: adminTables,
  routes: [...adminAccountRoutes, ...adminGroupRoutes, ...adminInvitationRoutes, ...adminSettingsRoutes],
  auditActions: adminActions,
  exportLines: [setupField],
  create(parts) {
    const orders = new AccountOrders(parts);
    const decisions = new AccountDecisions(parts.service, orders);
    const auditLog = new AuditLog(parts);
    return {
      services: {
        decisions,
        auditLog,
        administration: new Administration({ ...parts, decisions }),
        invitations: new ServiceInvitations({ ...parts, decisions }),
        resets: new PasswordResets(parts.context, decisions),
        setup: new SetupStore(parts),
        joinAuditLog: new JoinAuditLog(parts.service, parts.context.store),
        backups: new LastBackup(parts),
        groupAdministration: new GroupAdministration(parts),
        allGroups: new GroupList(parts),
      },
      jobs: [orders.reconciler, auditLog.pruning],
    };
  },
});
