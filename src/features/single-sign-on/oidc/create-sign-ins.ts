import type { AccountDecisions } from '../../admin/account-decisions.js';
import type { SessionStore } from '../../../chat/auth/sessions/session-store.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { ProfileStore } from '../../../chat/people/profile-store.js';
import type { ServiceStore } from '../../../chat/service/service-store.js';
import { AccountProvisioner } from '../identities/account-provisioner.js';
import type { GroupSync } from '../identities/group-sync.js';
import { IdentityLinks } from '../identities/identity-links.js';
import type { PasswordRule } from '../identities/password-rule.js';
import type { SignInRules } from '../identities/sign-in-provider.js';
import type { TeamSync } from '../identities/team-sync.js';
import { ProviderLeavers } from './provider-leavers.js';
import { ProviderSessions } from './provider-sessions.js';
import { SessionReconciler } from './session-reconciler.js';
import { SignInFlows } from './sign-in-flows.js';
import { SignInStore } from './sign-in-store.js';
import type { SignIns } from './sign-ins.js';
import { TokenCipher } from './token-cipher.js';

/** A leaver has to be out within a minute. */
const defaultRecheckInterval = 40_000;

export type SignInsDependencies = {
  readonly context: ChatContext;
  readonly teamSync: Pick<TeamSync, 'refresh'>;
  readonly rules: SignInRules & { readonly recheckInterval?: number };
  readonly sessions: SessionStore;
  readonly service: ServiceStore;
  readonly decisions: AccountDecisions;
  readonly profiles: ProfileStore;
  readonly outsideGroups: GroupSync;
  readonly passwords: PasswordRule;
  readonly isMyTurn: () => boolean;
  readonly isInUse: (accountId: string) => boolean;
};

/** Signing in through providers. `reconciler`: undefined if there are none. */
export function createSignIns(parts: SignInsDependencies): {
  readonly signIns: SignIns;
  readonly reconciler: SessionReconciler | undefined;
} {
  const { context, rules, sessions, decisions } = parts;
  const flows = new SignInFlows(context);
  const links = new IdentityLinks(context);
  const seal = new TokenCipher(context);
  const outsideSessions = new ProviderSessions(context, sessions);
  const newcomers = new AccountProvisioner(context, decisions, links);
  const { opening } = sessions;
  const leavers = new ProviderLeavers({ ...parts, links });
  const shared = { ...parts, flows, seal, outsideSessions, leavers };
  const signIns = new SignInStore({ ...shared, links, newcomers, opening });
  const { providers, recheckInterval: every = defaultRecheckInterval } = rules;
  if (providers.length === 0) return { signIns, reconciler: undefined };
  return { signIns, reconciler: new SessionReconciler({ ...shared, providers, every }) };
}
