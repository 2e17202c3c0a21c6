import type { AccountDecisions } from '../../admin/account-decisions.js';
import type { SessionStore } from '../../../chat/auth/sessions/session-store.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { ProfileStore } from '../../../chat/people/profile-store.js';
import type { ServiceStore } from '../../../chat/service/service-store.js';
import { AccountProvisioner } from '../identities/account-provisioner.js';
import type { Directory } from '../identities/directory.js';
import type { GroupSync } from '../identities/group-sync.js';
import { IdentityLinks } from '../identities/identity-links.js';
import type { TeamSync } from '../identities/team-sync.js';
import { DirectoryAccounts } from './directory-accounts.js';
import { DirectoryLogin } from './directory-login.js';
import { DirectoryReconciler } from './directory-reconciler.js';

/** `every`: milliseconds between questions about who has left. Default: 15,000. */
export type DirectoryOptions = { readonly directory: Directory; readonly every?: number };

export type DirectoryDependencies = DirectoryOptions & {
  readonly context: ChatContext;
  readonly teamSync: Pick<TeamSync, 'refresh'>;
  readonly sessions: Pick<SessionStore, 'endAll'>;
  readonly service: ServiceStore;
  readonly decisions: AccountDecisions;
  readonly outsideGroups: GroupSync;
  readonly profiles: Pick<ProfileStore, 'set'>;
  readonly isMyTurn: () => boolean;
};

/** Signing in with the passwords of a directory, and leaving with it. */
export function createDirectory(parts: DirectoryDependencies): {
  readonly login: DirectoryLogin;
  readonly reconciler: DirectoryReconciler;
} {
  const { context, directory, decisions } = parts;
  const links = new IdentityLinks(context);
  const newcomers = new AccountProvisioner(context, decisions, links);
  const accounts = new DirectoryAccounts({ ...parts, links, sourceName: directory.name });
  const login = new DirectoryLogin({ ...parts, links, newcomers, accounts });
  return { login, reconciler: new DirectoryReconciler({ ...parts, accounts }) };
}
