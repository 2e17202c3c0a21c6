import type { SessionStore } from '../../chat/auth/sessions/session-store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import type { GroupAdmissions } from '../../chat/groups/group-admissions.js';
import type { GroupOwners } from '../../chat/groups/group-owners.js';
import type { ScanLimiter } from '../../chat/paging/scan-limiter.js';
import type { ProfileStore } from '../../chat/people/profile-store.js';
import type { ServiceStore } from '../../chat/service/service-store.js';
import type { UnfinishedTasks } from '../../chat/tasks/unfinished-tasks.js';
import type { WorkReconcilerOptions } from '../../chat/tasks/work-reconciler.js';
import { AccountDecisions } from './account-decisions.js';
import { AccountOrders } from './account-orders.js';
import { AdminStore } from './admin-store.js';
import { AuditLog } from './audit-log.js';
import { GroupAdministration } from './group-administration.js';
import type { GroupAdministrationDependencies } from './group-administration.js';
import { GroupList } from './group-list.js';
import { LastBackup } from './last-backup.js';
import { PasswordResets } from './password-resets.js';
import { ServiceInvitations } from './service-invitations.js';
import { SetupStore } from './setup-store.js';
import { JoinAuditLog } from './join-audit-log.js';

type AdminDependencies = GroupAdministrationDependencies & {
  readonly context: ChatContext;
  readonly admissions: GroupAdmissions;
  readonly owners: GroupOwners;
  readonly profiles: ProfileStore;
  readonly scans: ScanLimiter;
  readonly service: ServiceStore;
  readonly sessions: SessionStore;
  readonly tasks: UnfinishedTasks;
  readonly timing: WorkReconcilerOptions;
  readonly isMyTurn: () => boolean;
};

export type AdminModule = {
  readonly orders: AccountOrders;
  readonly decisions: AccountDecisions;
  readonly administration: AdminStore;
  readonly invitations: ServiceInvitations;
  readonly setup: SetupStore;
  readonly resets: PasswordResets;
  readonly auditLog: AuditLog;
  readonly joinAuditLog: JoinAuditLog;
  readonly backups: LastBackup;
  readonly allGroups: GroupList;
  readonly groupAdministration: GroupAdministration;
};

export function createAdmin(dependencies: AdminDependencies): AdminModule {
  const { context, owners, profiles, scans, service, sessions, tasks, timing, isMyTurn } = dependencies;
  const { admissions } = dependencies;
  const orders = new AccountOrders(context, service, sessions, tasks, owners, admissions, timing);
  const decisions = new AccountDecisions(service, orders);
  return {
    orders,
    decisions,
    administration: new AdminStore(context, service, decisions, profiles),
    invitations: new ServiceInvitations(context, service, decisions, admissions),
    setup: new SetupStore(context, service, admissions),
    resets: new PasswordResets(context, decisions),
    auditLog: new AuditLog(context, isMyTurn),
    joinAuditLog: new JoinAuditLog(service),
    backups: new LastBackup(context, service),
    groupAdministration: new GroupAdministration(dependencies),
    allGroups: new GroupList(context, scans),
  };
}
