import { adminFeature } from '../../workspace/admin/feature.js';
import { defineFeature } from '../../define-feature.js';
import { teamsFeature } from '../../workspace/teams/feature.js';
import { signInActions } from './audit-actions.js';
import { breakGlassRoutes } from './break-glass-routes.js';
import { forgetBreakGlass } from './break-glass/break-glass-grants.js';
import { breakGlassTables } from './break-glass/break-glass-tables.js';
import { BreakGlass } from './break-glass/break-glass.js';
import { breakGlassField, signInsField, suspensionField } from './export-lines.js';
import { OutageMonitor, type OutageOptions } from './break-glass/outage-monitor.js';
import { OutageVotes, type IdentitySource } from './break-glass/outage-votes.js';
import { signInEndpoint } from './http/sign-in-requests.js';
import { AccountProvisioner } from './identities/account-provisioner.js';
import { directoryId, type Directory } from './identities/directory.js';
import { GroupSync } from './identities/group-sync.js';
import { IdentityLinks, forgetIdentities } from './identities/identity-links.js';
import { PasswordRule } from './identities/password-rule.js';
import { passwordsOnly, type SignInRules } from './identities/sign-in-provider.js';
import { TeamSync } from './identities/team-sync.js';
import { DirectoryAccounts } from './ldap/directory-accounts.js';
import { DirectoryLinking } from './ldap/directory-linking.js';
import { DirectoryLogin } from './ldap/directory-login.js';
import { DirectoryReconciler } from './ldap/directory-reconciler.js';
import { ProviderAccounts } from './oidc/provider-accounts.js';
import { ProviderGroups } from './oidc/provider-groups.js';
import { ProviderLeavers } from './oidc/provider-leavers.js';
import { ProviderSessions } from './oidc/provider-sessions.js';
import { ProvisionedAccounts } from './oidc/provisioned-accounts.js';
import { SessionReconciler } from './oidc/session-reconciler.js';
import { SignInFlows } from './oidc/sign-in-flows.js';
import { SignIns } from './oidc/sign-ins.js';
import { TokenCipher } from './oidc/token-cipher.js';
import { signInSecrets } from './secrets.js';
import { signInRoutes } from './sign-in-routes.js';
import { signInTables } from './tables.js';

type SingleSignOnOptions = {
  /** Default: people sign in with passwords only. `recheckInterval`: see `SessionReconciler`. */
  readonly signIn?: (SignInRules & { readonly recheckInterval?: number }) | undefined;
  /** Default: only accounts have passwords. `every`: see `DirectoryReconciler`. */
  readonly directory?: { readonly directory: Directory; readonly every?: number } | undefined;
  /** How the nodes find out that a provider is down. */
  readonly outages?: OutageOptions;
};

export const singleSignOnFeature = defineFeature({
  needs: [adminFeature, teamsFeature],
  tables: { ...signInTables, ...breakGlassTables },
  routes: [...breakGlassRoutes, ...signInRoutes],
  endpoints: [signInEndpoint],
  secrets: signInSecrets,
  auditActions: signInActions,
  exportLines: [signInsField, breakGlassField, suspensionField],
  create(core, { signIn, directory, outages }: SingleSignOnOptions) {
    const { context, guard, service, sessions } = core;
    const rules = signIn ?? passwordsOnly;
    const passwordRule = new PasswordRule(context, rules);
    const links = new IdentityLinks(context);
    const teamSync = new TeamSync(context, service);
    const leavers = new ProviderLeavers({ ...core, links, passwordRule });
    const isLastOwner = async (accountId: string): Promise<boolean> => leavers.isLastOwner(accountId);
    const outsideGroups = new GroupSync({ ...core, teamSync, isLastOwner });
    const newcomers = new AccountProvisioner({ ...core, links });
    const parts = { ...core, passwordRule, links, outsideGroups, newcomers };

    const oidc = {
      ...parts,
      rules,
      flows: new SignInFlows(context),
      seal: new TokenCipher(context),
      outsideSessions: new ProviderSessions(context, sessions),
      leavers,
      provisioned: new ProvisionedAccounts(parts),
    };
    const { providers } = rules;
    const accounts = new ProviderAccounts(oidc);
    const groups = new Map(providers.map((one) => [one.id, new ProviderGroups({ ...oidc, accounts }, one)]));
    const rechecks = new SessionReconciler({ ...oidc, providers, groups, every: signIn?.recheckInterval });

    const ldap = directory && {
      ...parts,
      ...directory,
      accounts: new DirectoryAccounts({ ...parts, ...directory }),
    };
    const directoryLogin = ldap && new DirectoryLogin(ldap);
    const directoryChecks = ldap && new DirectoryReconciler(ldap);

    const sources = new Map<string, IdentitySource>(providers.map((one) => [one.id, one]));
    if (directory) sources.set(directoryId, directory.directory);
    const votes = new OutageVotes(context, sources, outages?.electorate);
    const breakGlass = new BreakGlass({ ...parts, votes });
    const outageMonitor = new OutageMonitor({ ...parts, votes, breakGlass }, outages?.interval);

    return {
      services: {
        breakGlass,
        outageMonitor,
        outsideGroups,
        passwordRule,
        signIns: new SignIns({ ...oidc, accounts }),
        /** For the health conditions. Only the node that runs the checks knows them. */
        leaverTroubles: () => [...rechecks.troubles, ...(directoryChecks?.troubles ?? [])],
        directory: new DirectoryLinking(guard, sessions.secondFactor, directoryLogin),
      },
      jobs: [
        providers.length > 0 ? rechecks.job : undefined,
        directoryChecks?.job,
        sources.size > 0 ? outageMonitor.job : undefined,
      ],
      hooks: {
        directoryLogin,
        loginRule: {
          require: async (accountId) => passwordRule.require(accountId),
          hasProvider: async (accountId) => (await links.of(accountId)).length > 0,
          requireTokenOwner: async (accountId) => oidc.leavers.requireTokenOwner(accountId, providers),
          breakGlass: async (attempt) => breakGlass.login(attempt),
        },
        async forgetAccount(accountId) {
          await forgetIdentities(context.store, accountId);
          await forgetBreakGlass(context.store, accountId);
        },
      },
    };
  },
});
