import type { Account, Caller, Page, PageRequest } from '../../chat/context/types.js';

export interface Accounts {
  create(request: {
    readonly username: string;
    readonly password: string;
    /** An invitation code, or a link that ends with one. Needed where accounts are not open to everybody. */
    readonly invitation?: string;
    /** IP address of the caller, for the audit log. */
    readonly address?: string;
  }): Promise<Account>;
  get(username: string): Promise<Account>;
  list(request: PageRequest & { readonly pattern: string }): Promise<Page<Account>>;
  changePassword(
    caller: Caller,
    request: { readonly oldPassword: string; readonly newPassword: string },
  ): Promise<void>;
  /**
   * For somebody who signs in through a provider. Other sessions stay. Throws PASSWORD_EXISTS, PASSWORDS_OFF or an error about
   * the password.
   */
  setFirstPassword(caller: Caller, password: string): Promise<void>;
  /** `passkey`: an answer with which the caller could log in. Throws PASSKEY_REFUSED. */
  removePassword(caller: Caller, passkey: string): Promise<void>;
  delete(caller: Caller, request: { readonly password: string }): Promise<void>;
}
