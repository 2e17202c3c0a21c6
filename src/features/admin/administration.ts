import type { ManagedAccount, Page, PageRequest, ServiceRole } from '../../chat/context/types.js';
import type { Actor } from '../../chat/service/staff.js';

type Subject = { readonly username: string };

export type NewAccount = Subject & {
  /** '': the person chooses a password through a link. */
  readonly password: string;
  readonly role: ServiceRole | undefined;
  readonly displayName?: string;
};

/**
 * Accounts, as administrators manage them. Every method except `roleOf` throws ADMINISTRATORS_ONLY, and
 * SERVICE_OWNERS_ONLY for an owner or an administrator.
 */
export interface Administration {
  /** The role of an account in the service. Everybody may ask for it. */
  roleOf(accountId: string): Promise<ServiceRole>;
  setRole(
    actor: Actor,
    request: Subject & { readonly role: ServiceRole | undefined },
  ): Promise<ManagedAccount>;
  /**
   * Includes disabled and deleted accounts. `text`: finds those of which each word of it begins a word in the username or
   * the display name, or whose username contains it. Throws SEARCH_TEXT_TOO_LONG.
   */
  list(
    actor: Actor,
    request: PageRequest & { readonly pattern: string; readonly text?: string },
  ): Promise<Page<ManagedAccount>>;
  create(actor: Actor, request: NewAccount): Promise<ManagedAccount>;
  /** Throws the errors that `create` would throw now. */
  checkNew(actor: Actor, request: NewAccount): Promise<void>;
  /** Prevents logging in to the account and hides it from others. All its data stays. */
  disable(actor: Actor, request: Subject): Promise<ManagedAccount>;
  enable(actor: Actor, request: Subject): Promise<ManagedAccount>;
  /** Prevents an account from sending, or permits it again. The account can still read. */
  silence(actor: Actor, request: Subject & { readonly silenced: boolean }): Promise<ManagedAccount>;
  endSessions(actor: Actor, request: Subject): Promise<ManagedAccount>;
  /** Removes all second factors of somebody who has lost them. The person is told. */
  resetSecondFactor(actor: Actor, request: Subject): Promise<ManagedAccount>;
  /**
   * Deletes an account for ever. Nobody else can get the name, unless `freeName` is set. `erase`: also
   * deletes the account's messages for everyone.
   */
  delete(
    actor: Actor,
    request: Subject & { readonly freeName: boolean; readonly erase?: boolean },
  ): Promise<void>;
  /** Makes the reserved name of a deleted account available again. */
  release(actor: Actor, request: Subject): Promise<void>;
}
