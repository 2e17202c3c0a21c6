import { validateNewPassword } from '../../../chat/auth/passwords/password-validation.js';
import type { Core } from '../../../chat/chat-host.js';
import { newAccountId } from '../../../chat/context/ids.js';
import type { ManagedAccount, Page, ServiceRole } from '../../../chat/context/types.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { findProfile } from '../../../chat/people/account-lookup.js';
import { cleanDisplayName } from '../../../chat/people/profile-text.js';
import { foldUsername, validateAnyName, validateUsername } from '../../../chat/people/username.js';
import { tables } from '../../../chat/tables/tables.js';
import { LegalHoldList } from '../../../chat/service/legal-hold-list.js';
import { isStaff, readStaff, type Actor } from '../../../chat/service/staff.js';
import { isSuspended } from '../../../chat/service/suspension.js';
import { isBot } from '../../../model/bots.js';
import type { AccountDecisions } from './account-decisions.js';
import { noOrder, orderFor } from './account-orders.js';
import {
  listManagedAccounts,
  readAccount,
  readManagedAccount,
  type AccountQuery,
} from './managed-accounts.js';
import { adminReasons } from './reasons.js';
import type { OrderRecord } from './tables.js';

type Subject = { readonly username: string };

type NewAccount = Subject & {
  /** '': the person chooses a password through a link. */
  readonly password: string;
  readonly role: ServiceRole | undefined;
  readonly displayName?: string;
};

/**
 * Accounts, as administrators manage them. Every method except `roleOf` throws ADMINISTRATORS_ONLY, and
 * SERVICE_OWNERS_ONLY for an owner or an administrator.
 */
export class Administration {
  constructor(
    private readonly parts: Pick<Core, 'context' | 'service' | 'profiles'> & {
      readonly decisions: AccountDecisions;
    },
  ) {}

  /** The role of an account in the service. Everybody may ask for it. */
  async roleOf(accountId: string): Promise<ServiceRole> {
    const { store } = this.parts.context;
    const role = (await readStaff(store)).roleOf(accountId);
    if (role) return (await isSuspended(store, accountId)) ? 'member' : role;
    const profile = await findProfile(store, accountId);
    const account = profile && (await readAccount(store, profile.record.username));
    return account?.id === accountId && account.role === 'guest' ? 'guest' : 'member';
  }

  async setRole(
    actor: Actor,
    { username, role }: Subject & { readonly role: ServiceRole | undefined },
  ): Promise<ManagedAccount> {
    if (!role) throw new ChatError(adminReasons.SERVICE_ROLE_MISSING);
    const runs = isStaff(role);
    await this.parts.decisions.about(actor, username, (tx, account) => {
      const { id, username: name, state } = account;
      if (state !== 'active')
        throw new ChatError(state === 'disabled' ? 'ACCOUNT_DISABLED' : 'ACCOUNT_NOT_FOUND');
      // Every bot is created as a guest.
      if (isBot(name) && role !== 'guest') throw new ChatError('BOT_ROLE_FIXED');
      const before = tx.staff.roleIn(account);
      if (runs) tx.staff.requireOwner(actor);
      if (before === role) return undefined;
      tx.log(actor, { action: 'account.role', subjectId: id, subject: name, before, after: role });
      if (runs || tx.staff.roleOf(id)) tx.setStaff(tx.staff.with(id, name, role));
      return { role: role === 'guest' ? 'guest' : 'member' };
    });
    // If the account was deleted at the same time, its deletion may have missed the new role. Remove it
    // again.
    return afterCommit(async () => {
      const account = await readAccount(this.parts.context.store, username);
      if (runs && account?.state !== 'active') {
        await this.resign(account?.id ?? '', { force: true });
        throw new ChatError('ACCOUNT_NOT_FOUND');
      }
      return this.show(username);
    });
  }

  async list(actor: Actor, query: AccountQuery): Promise<Page<ManagedAccount>> {
    return listManagedAccounts(this.parts.context.store, actor, query, this.parts.context.now());
  }

  /** Throws the errors that `create` would throw now. */
  async checkNew(actor: Actor, { username, password, role, displayName = '' }: NewAccount): Promise<void> {
    validateUsername(username);
    if (password !== '') validateNewPassword(password);
    cleanDisplayName(displayName);
    const staff = await readStaff(this.parts.context.store);
    if (isStaff(role)) staff.requireOwner(actor);
    else staff.requireAdministrator(actor);
    if (await readAccount(this.parts.context.store, username))
      throw new ChatError(adminReasons.USERNAME_TAKEN);
  }

  async create(actor: Actor, request: NewAccount): Promise<ManagedAccount> {
    const { username, password, role = 'member', displayName = '' } = request;
    const { hasher, random, now } = this.parts.context;
    // Check before the expensive hash.
    await this.checkNew(actor, request);
    const passwordHash = password === '' ? '' : await hasher.hash(password);
    const order: OrderRecord = {
      ...noOrder,
      ...(displayName !== '' && { displayName: cleanDisplayName(displayName), groups: [] }),
      kind: 'create',
      accountId: newAccountId(random),
      username,
      createTime: now(),
      passwordHash,
      role: role === 'guest' ? 'guest' : 'member',
    };
    await this.parts.decisions.place(username, { adds: true }, (tx, account) => {
      tx.staff.requireAdministrator(actor);
      if (account) throw new ChatError(adminReasons.USERNAME_TAKEN);
      tx.log(actor, {
        action: 'account.create',
        subjectId: order.accountId,
        subject: username,
        after: order.role,
      });
      if (isStaff(role)) {
        tx.staff.requireOwner(actor);
        tx.setStaff(tx.staff.with(order.accountId, username, role));
        tx.log(actor, {
          action: 'account.role',
          subjectId: order.accountId,
          subject: username,
          before: 'member',
          after: role,
        });
      }
      return order;
    });
    return afterCommit(async () => this.show(username));
  }

  /** Prevents logging in to the account and hides it from others. All its data stays. */
  async disable(actor: Actor, { username }: Subject): Promise<ManagedAccount> {
    await this.parts.decisions.about(actor, username, (tx, account) => {
      if (account.state === 'disabled') return undefined;
      const { id, username: subject } = account;
      const role = tx.staff.roleIn(account);
      // A person who can't log in can't administer the service.
      if (tx.staff.roleOf(id)) tx.setStaff(tx.staff.with(id, subject, 'member'));
      tx.log(actor, {
        action: 'account.disable',
        subjectId: id,
        subject,
        before: role,
        after: 'disabled',
      });
      return { state: 'disabled', endSessions: true };
    });
    return this.show(username);
  }

  async enable(actor: Actor, { username }: Subject): Promise<ManagedAccount> {
    await this.parts.decisions.about(actor, username, (tx, { id, username: subject, state }) => {
      if (state === 'active') return undefined;
      tx.log(actor, {
        action: 'account.enable',
        subjectId: id,
        subject,
        before: 'disabled',
        after: 'active',
      });
      return { state: 'active' };
    });
    await afterCommit(async () => this.resume(actor, username));
    return this.show(username);
  }

  /** Prevents an account from sending, or permits it again. The account can still read. */
  async silence(
    actor: Actor,
    { username, silenced }: Subject & { readonly silenced: boolean },
  ): Promise<ManagedAccount> {
    await this.parts.decisions.about(actor, username, (tx, account) => {
      if (account.silenced === silenced) return undefined;
      const { id, username: subject } = account;
      tx.log(actor, {
        action: silenced ? 'account.silence' : 'account.unsilence',
        subjectId: id,
        subject,
      });
      return { silenced };
    });
    return this.show(username);
  }

  async endSessions(actor: Actor, { username }: Subject): Promise<ManagedAccount> {
    await this.parts.decisions.about(actor, username, (tx, { id, username: subject }) => {
      tx.log(actor, { action: 'account.end-sessions', subjectId: id, subject });
      return { endSessions: true };
    });
    return this.show(username);
  }

  /** Removes all second factors of somebody who has lost them. The person is told. */
  async resetSecondFactor(actor: Actor, { username }: Subject): Promise<ManagedAccount> {
    await this.parts.decisions.about(actor, username, (tx, { id, username: subject }) => {
      tx.log(actor, { action: 'account.second-factor-reset', subjectId: id, subject });
      return { resetFactors: true };
    });
    return this.show(username);
  }

  /**
   * Deletes an account for ever. Nobody else can get the name, unless `freeName` is set. `erase`: also
   * deletes the account's messages for everyone.
   */
  async delete(
    actor: Actor,
    { username, freeName, erase = false }: Subject & { readonly freeName: boolean; readonly erase?: boolean },
  ): Promise<void> {
    validateAnyName(username);
    const known = await readAccount(this.parts.context.store, username);
    const isFree = !known || (await LegalHoldList.isFree(this.parts.context.store, known.id));
    await this.parts.decisions.about(actor, username, (tx, account) => {
      const { id, username: subject } = account;
      if (!isFree) throw new ChatError(adminReasons.HOLD_NOT_ENDED);
      const before = tx.staff.roleIn(account);
      if (tx.staff.roleOf(id)) tx.setStaff(tx.staff.with(id, subject, 'member'));
      const after = [freeName ? 'name free' : 'name reserved', erase ? 'messages erased' : ''];
      tx.log(actor, {
        action: 'account.delete',
        subjectId: id,
        subject,
        before,
        after: after.filter(Boolean).join(', '),
      });
      return { kind: 'delete', keepName: !freeName, erase };
    });
  }

  /** Makes the reserved name of a deleted account available again. */
  async release(actor: Actor, { username }: Subject): Promise<void> {
    validateAnyName(username);
    const name = foldUsername(username);
    const reads = [tables.team.at(name), tables.schedule.at(name), tables.scheduleCreator.at(name)] as const;
    await this.parts.decisions.place(username, { reads }, (tx, account, [team, schedule, creator]) => {
      tx.staff.requireAdministrator(actor);
      if (team || schedule) throw new ChatError('TEAM_NAME_TAKEN');
      if (!account) throw new ChatError('ACCOUNT_NOT_FOUND');
      if (account.state !== 'reserved') throw new ChatError(adminReasons.ACCOUNT_NOT_DELETED);
      if (creator) tx.delete(creator);
      tx.log(actor, { action: 'username.release', subjectId: account.id, subject: account.username });
      return orderFor(account, { kind: 'release' });
    });
  }

  /**
   * Removes the role of a person who deletes the account. Throws LAST_SERVICE_OWNER, unless `force` is set
   * because the account is already gone. Returns whether there was a role.
   */
  async resign(accountId: string, { force = false } = {}): Promise<boolean> {
    if (!(await readStaff(this.parts.context.store)).roleOf(accountId)) return false;
    return this.parts.service.change({
      apply: (tx) => {
        const role = tx.staff.roleOf(accountId);
        if (!role) return false;
        const subject = tx.staff.nameOf(accountId);
        const actor: Actor = { kind: 'account', accountId, address: '' };
        tx.log(actor, {
          action: 'account.role',
          subjectId: accountId,
          subject,
          before: role,
          after: 'member',
        });
        tx.setStaff(force ? tx.staff.without(accountId) : tx.staff.with(accountId, subject, 'member'));
        return true;
      },
    });
  }

  private async resume(actor: Actor, username: string): Promise<void> {
    const account = await readAccount(this.parts.context.store, username);
    if (!account) return;
    await this.parts.service.change({
      reads: [tables.suspension.at(account.id)],
      apply: (tx, [suspension]) => {
        if (!suspension) return;
        tx.staff.requirePower(actor, account.id);
        tx.delete(suspension);
        tx.log(actor, {
          action: 'account.resume',
          subjectId: account.id,
          subject: account.username,
          before: suspension.record.provider,
        });
      },
    });
  }

  /** The account after a change. */
  private async show(username: string): Promise<ManagedAccount> {
    return readManagedAccount(this.parts.context.store, username, this.parts.context.now());
  }
}
