import type { AccountDecisions } from '../admin/account-decisions.js';
import type { AdminStore } from '../admin/admin-store.js';
import type { ServiceInvitations } from '../admin/service-invitations.js';
import type { LoginGuard } from '../../chat/auth/passwords/login-guard.js';
import type { SessionStore } from '../../chat/auth/sessions/session-store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import type { GroupDeletion } from '../../chat/groups/group-deletion.js';
import type { GroupMembers } from '../../chat/groups/group-members.js';
import type { SentMessages } from '../../chat/messages/sent-messages.js';
import type { ScanLimiter } from '../../chat/paging/scan-limiter.js';
import type { PasswordRule } from '../single-sign-on/identities/password-rule.js';
import type { UnfinishedTasks } from '../../chat/tasks/unfinished-tasks.js';
import { AccountStore } from './account-store.js';
import type { Accounts } from './accounts.js';
import { TaskSteps } from './task-steps.js';

type AccountsDependencies = {
  readonly context: ChatContext;
  readonly administration: AdminStore;
  readonly decisions: AccountDecisions;
  readonly groupDeletion: GroupDeletion;
  readonly guard: LoginGuard;
  readonly invitations: ServiceInvitations;
  readonly members: GroupMembers;
  readonly passwordRule: PasswordRule;
  readonly scans: ScanLimiter;
  readonly sent: SentMessages;
  readonly sessions: SessionStore;
  readonly tasks: UnfinishedTasks;
};

export type AccountsModule = {
  readonly accounts: Accounts;
  readonly taskSteps: TaskSteps;
};

export function createAccounts(dependencies: AccountsDependencies): AccountsModule {
  const { context, administration, decisions, groupDeletion, guard, invitations } = dependencies;
  const { members, passwordRule, scans, sent, sessions, tasks } = dependencies;
  const taskSteps = new TaskSteps(context, sessions, members, groupDeletion, sent);
  const accounts = new AccountStore(
    context,
    sessions,
    taskSteps,
    tasks,
    guard,
    scans,
    administration,
    invitations,
    passwordRule,
    decisions,
  );
  return { accounts, taskSteps };
}
