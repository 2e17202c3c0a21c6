import type { AccountDecisions } from '../admin/account-decisions.js';
import type { LoginGuard } from '../../chat/auth/passwords/login-guard.js';
import type { SessionStore } from '../../chat/auth/sessions/session-store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import type { GroupHandles } from '../../chat/conversations/group-handles.js';
import type { ExternalMembers } from '../../chat/groups/external-members.js';
import type { ProfileStore } from '../../chat/people/profile-store.js';
import type { PresenceTracker } from '../../chat/presence/presence-tracker.js';
import type { ServiceStore } from '../../chat/service/service-store.js';
import { BreakGlass } from './break-glass/break-glass.js';
import { OutageMonitor } from './break-glass/outage-monitor.js';
import type { OutageOptions } from './break-glass/outage-monitor.js';
import { OutageVotes } from './break-glass/outage-votes.js';
import type { IdentitySource } from './break-glass/outage-votes.js';
import { directoryId } from './identities/directory.js';
import { GroupSync } from './identities/group-sync.js';
import type { PasswordRule } from './identities/password-rule.js';
import type { SignInRules } from './identities/sign-in-provider.js';
import { TeamSync } from './identities/team-sync.js';
import { createDirectory } from './ldap/create-directory.js';
import type { DirectoryOptions } from './ldap/create-directory.js';
import { DirectoryLinking } from './ldap/directory-linking.js';
import type { DirectoryLogin } from './ldap/directory-login.js';
import type { DirectoryReconciler } from './ldap/directory-reconciler.js';
import { createSignIns } from './oidc/create-sign-ins.js';
import type { SessionReconciler } from './oidc/session-reconciler.js';
import type { SignIns } from './oidc/sign-ins.js';

/** `recheckInterval`: milliseconds after which a person's provider is asked again whether the person may still be here. */
export type SignInOptions = SignInRules & { readonly recheckInterval?: number };

type SingleSignOnDependencies = {
  readonly context: ChatContext;
  readonly decisions: AccountDecisions;
  readonly externalMembers: ExternalMembers;
  readonly guard: LoginGuard;
  readonly handles: GroupHandles;
  readonly live: PresenceTracker;
  readonly passwordRule: PasswordRule;
  readonly profiles: ProfileStore;
  readonly service: ServiceStore;
  readonly sessions: SessionStore;
  readonly isMyTurn: () => boolean;
};

export type SingleSignOnModule = {
  readonly outsideGroups: GroupSync;
  readonly signIns: SignIns;
  readonly breakGlass: BreakGlass;
  readonly outageMonitor: OutageMonitor;
  readonly directory: DirectoryLinking;
  readonly directoryLogin: DirectoryLogin | undefined;
  readonly sessionReconciler: SessionReconciler | undefined;
  readonly directoryReconciler: DirectoryReconciler | undefined;
};

export function createSingleSignOn(
  dependencies: SingleSignOnDependencies,
  rules: SignInOptions,
  directory: DirectoryOptions | undefined,
  outages: OutageOptions = {},
): SingleSignOnModule {
  const { context, decisions, externalMembers, guard, handles } = dependencies;
  const { live, passwordRule, profiles, service, sessions, isMyTurn } = dependencies;
  const teamSync = new TeamSync(context, service);
  const outsideGroups = new GroupSync(context, service, decisions, handles, externalMembers, teamSync);
  const shared = { context, sessions, service, decisions, profiles, teamSync, outsideGroups, isMyTurn };
  const oidc = createSignIns({
    ...shared,
    rules,
    passwords: passwordRule,
    isInUse: (accountId) => live.isInUse(accountId),
  });
  const ldap = directory && createDirectory({ ...directory, ...shared });
  const sources = new Map<string, IdentitySource>(rules.providers.map((one) => [one.id, one]));
  if (directory) sources.set(directoryId, directory.directory);
  const votes = new OutageVotes(context, sources, outages.electorate);
  const breakGlass = new BreakGlass({ context, service, sessions, passwordRule, votes });
  return {
    breakGlass,
    outageMonitor: new OutageMonitor({ context, votes, breakGlass, isMyTurn }, outages.interval),
    outsideGroups,
    signIns: oidc.signIns,
    directory: new DirectoryLinking(guard, sessions.secondFactor, ldap?.login),
    directoryLogin: ldap?.login,
    sessionReconciler: oidc.reconciler,
    directoryReconciler: ldap?.reconciler,
  };
}
