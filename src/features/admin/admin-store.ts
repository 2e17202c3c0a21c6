import { foldName, nameMatcher } from '../../model/name-match.js';
import type { Entry, Store } from '../../storage/kv/store.js';
import { validateNewPassword } from '../../chat/auth/passwords/password-validation.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { newAccountId } from '../../chat/context/ids.js';
import type { ManagedAccount, Page, PageRequest, ServiceRole, Suspension } from '../../chat/context/types.js';
import { afterCommit } from '../../chat/errors/after-commit.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { namePosition, scanNames } from '../../chat/paging/name-scan.js';
import { Paging } from '../../chat/paging/paging.js';
import { parseWildcard } from '../../chat/paging/wildcard.js';
import { accountView, findProfile } from '../../chat/people/account-lookup.js';
import { requireShortText } from '../../chat/people/people-search.js';
import type { ProfileStore } from '../../chat/people/profile-store.js';
import { cleanDisplayName } from '../../chat/people/profile-text.js';
import { isTeamReservation } from '../../chat/people/team-reservation.js';
import { foldUsername, validateAnyName, validateUsername } from '../../chat/people/username.js';
import { hasFactor } from '../../chat/tables/factor-tables.js';
import type { AccountRecord } from '../../chat/tables/tables.js';
import { tables } from '../../chat/tables/tables.js';
import { LegalHoldList } from '../../chat/service/legal-hold-list.js';
import type { ServiceStore } from '../../chat/service/service-store.js';
import { Staff } from '../../chat/service/staff.js';
import type { Actor } from '../../chat/service/staff.js';
import { isSuspended, readSuspensions } from '../../chat/service/suspension.js';
import { readRecord, storedRecord } from '../../chat/store-access/optimistic.js';
import { readAll } from '../../chat/store-access/read-all.js';
import { accountRange } from '../../chat/tables/key-ranges.js';
import type { AccountDecisions } from './account-decisions.js';
import { noOrder, orderFor } from './account-orders.js';
import type { Administration, NewAccount } from './administration.js';
import { adminReasons } from './reasons.js';
import type { OrderRecord } from './tables.js';

type Subject = { readonly username: string };

/** Shows accounts to administrators, and carries out their changes. */
export class AdminStore implements Administration {
  constructor(
    private readonly context: ChatContext,
    private readonly service: ServiceStore,
    private readonly decisions: AccountDecisions,
    private readonly profiles: Pick<ProfileStore, 'set'>,
  ) {}

  async roleOf(accountId: string): Promise<ServiceRole> {
    const { store } = this.context;
    const { results } = await store.read([{ key: tables.staff.key() }]);
    const role = Staff.from(results[0]?.[0]).roleOf(accountId);
    if (role) return (await isSuspended(store, accountId)) ? 'member' : role;
    const profile = await findProfile(store, accountId);
    const account = profile && (await this.row(profile.record.username));
    return account?.id === accountId && account.role === 'guest' ? 'guest' : 'member';
  }

  async setRole(
    actor: Actor,
    { username, role }: Subject & { readonly role: ServiceRole | undefined },
  ): Promise<ManagedAccount> {
    if (!role) throw new ChatError(adminReasons.SERVICE_ROLE_MISSING);
    const runs = role === 'owner' || role === 'administrator';
    await this.decisions.about(actor, username, (tx, account) => {
      const { id, username: name, state } = account;
      if (state !== 'active')
        throw new ChatError(state === 'disabled' ? 'ACCOUNT_DISABLED' : 'ACCOUNT_NOT_FOUND');
      const before = roleIn(tx.staff, account);
      if (runs) tx.staff.requireOwner(actor);
      if (before === role) return undefined;
      tx.log(actor, { action: 'account.role', subjectId: id, subject: name, before, after: role });
      if (runs || tx.staff.roleOf(id)) tx.setStaff(tx.staff.with(id, name, role));
      return { role: role === 'guest' ? 'guest' : 'member' };
    });
    // If the account was deleted at the same time, its deletion may have missed the new role. Remove it
    // again.
    return afterCommit(async () => {
      const account = await this.row(username);
      if (runs && account?.state !== 'active') {
        await this.resign(account?.id ?? '', { force: true });
        throw new ChatError('ACCOUNT_NOT_FOUND');
      }
      return this.show(username);
    });
  }

  async list(
    actor: Actor,
    { pattern, text = '', ...request }: PageRequest & { readonly pattern: string; readonly text?: string },
  ): Promise<Page<ManagedAccount>> {
    requireShortText(text);
    const wildcard = text === '' ? parseWildcard(pattern) : { ...parseWildcard(pattern), prefixOnly: false };
    const paging = new Paging(['managed accounts', pattern.toLowerCase(), text], request, namePosition);
    const isFound = nameMatcher(text);
    const part = foldName(text).trim();
    let staff = new Staff();
    const { store } = this.context;
    const read: Store['read'] = async (requests) => {
      const { revision, results } = await store.read([...requests, { key: tables.staff.key() }]);
      staff = Staff.from(results.at(-1)?.[0]);
      staff.requireAdministrator(actor);
      return { revision, results: results.slice(0, -1) };
    };
    if (wildcard.nothing) {
      await read([]);
      return { items: [], nextPageToken: '' };
    }
    const show = async (entries: readonly Entry[]) => {
      const accounts = entries.map(({ value }) => tables.account.decode(value));
      const found = accounts.filter(
        (account) =>
          !isTeamReservation(account) && (isFound(account) || foldName(account.username).includes(part)),
      );
      const requests = found.flatMap(({ id }) => [
        { key: tables.factors.key(id) },
        { key: tables.suspension.key(id) },
      ]);
      const results = await readAll(store, requests);
      // The actor may have lost the role meanwhile.
      await read([]);
      return accounts.map((account) => {
        const at = found.indexOf(account);
        if (at === -1) return undefined;
        const suspension = storedRecord(results[2 * at + 1]?.[0], tables.suspension);
        return view(staff, account, results[2 * at]?.[0], suspension?.record);
      });
    };
    return scanNames({ store: { read }, wildcard, paging, range: accountRange, show });
  }

  async checkNew(actor: Actor, { username, password, role, displayName = '' }: NewAccount): Promise<void> {
    validateUsername(username);
    if (password !== '') validateNewPassword(password);
    cleanDisplayName(displayName);
    const { results } = await this.context.store.read([{ key: tables.staff.key() }]);
    const staff = Staff.from(results[0]?.[0]);
    if (role === 'owner' || role === 'administrator') staff.requireOwner(actor);
    else staff.requireAdministrator(actor);
    if (await this.row(username)) throw new ChatError(adminReasons.USERNAME_TAKEN);
  }

  async create(actor: Actor, request: NewAccount): Promise<ManagedAccount> {
    const { username, password, role = 'member', displayName = '' } = request;
    const { hasher, random, now } = this.context;
    // Check before the expensive hash.
    await this.checkNew(actor, request);
    const passwordHash = password === '' ? '' : await hasher.hash(password);
    const order: OrderRecord = {
      ...noOrder,
      ...{ kind: 'create', accountId: newAccountId(random), username, createTime: now(), passwordHash },
      role: role === 'guest' ? 'guest' : 'member',
    };
    await this.decisions.place(username, { adds: true }, (tx, account) => {
      tx.staff.requireAdministrator(actor);
      if (account) throw new ChatError(adminReasons.USERNAME_TAKEN);
      tx.log(actor, {
        ...{ action: 'account.create', subjectId: order.accountId, subject: username, after: order.role },
      });
      return order;
    });
    return afterCommit(async () => {
      if (displayName !== '') await this.profiles.set({ accountId: order.accountId }, { displayName });
      return role === 'owner' || role === 'administrator'
        ? this.setRole(actor, { username, role })
        : this.show(username);
    });
  }

  async disable(actor: Actor, { username }: Subject): Promise<ManagedAccount> {
    await this.decisions.about(actor, username, (tx, account) => {
      if (account.state === 'disabled') return undefined;
      const { id, username: subject } = account;
      const role = roleIn(tx.staff, account);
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
    await this.decisions.about(actor, username, (tx, { id, username: subject, state }) => {
      if (state === 'active') return undefined;
      tx.log(actor, {
        ...{ action: 'account.enable', subjectId: id, subject, before: 'disabled', after: 'active' },
      });
      return { state: 'active' };
    });
    await afterCommit(async () => this.resume(actor, username));
    return this.show(username);
  }

  async silence(
    actor: Actor,
    { username, silenced }: Parameters<Administration['silence']>[1],
  ): Promise<ManagedAccount> {
    await this.decisions.about(actor, username, (tx, account) => {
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
    await this.decisions.about(actor, username, (tx, { id, username: subject }) => {
      tx.log(actor, { action: 'account.end-sessions', subjectId: id, subject });
      return { endSessions: true };
    });
    return this.show(username);
  }

  async resetSecondFactor(actor: Actor, { username }: Subject): Promise<ManagedAccount> {
    await this.decisions.about(actor, username, (tx, { id, username: subject }) => {
      tx.log(actor, { action: 'account.second-factor-reset', subjectId: id, subject });
      return { resetFactors: true };
    });
    return this.show(username);
  }

  async delete(
    actor: Actor,
    { username, freeName, erase = false }: Parameters<Administration['delete']>[1],
  ): Promise<void> {
    validateAnyName(username);
    const known = await this.row(username);
    const isFree = !known || (await LegalHoldList.isFree(this.context.store, known.id));
    await this.decisions.about(actor, username, (tx, account) => {
      const { id, username: subject } = account;
      if (!isFree) throw new ChatError(adminReasons.HOLD_NOT_ENDED);
      const before = roleIn(tx.staff, account);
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

  async release(actor: Actor, { username }: Subject): Promise<void> {
    validateAnyName(username);
    const reads = [tables.team.at(foldUsername(username))] as const;
    await this.decisions.place(username, { reads }, (tx, account, [team]) => {
      tx.staff.requireAdministrator(actor);
      if (team) throw new ChatError('TEAM_NAME_TAKEN');
      if (!account) throw new ChatError('ACCOUNT_NOT_FOUND');
      if (account.state !== 'reserved') throw new ChatError(adminReasons.ACCOUNT_NOT_DELETED);
      tx.log(actor, { action: 'username.release', subjectId: account.id, subject: account.username });
      return orderFor(account, { kind: 'release' });
    });
  }

  /**
   * Removes the role of a person who deletes the account. Throws LAST_SERVICE_OWNER, unless `force` is set
   * because the account is already gone. Returns whether there was a role.
   */
  async resign(accountId: string, { force = false } = {}): Promise<boolean> {
    const { results } = await this.context.store.read([{ key: tables.staff.key() }]);
    if (!Staff.from(results[0]?.[0]).roleOf(accountId)) return false;
    return this.service.change({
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
    const account = await this.row(username);
    if (!account) return;
    await this.service.change({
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

  private async row(username: string): Promise<AccountRecord | undefined> {
    return (await readRecord(this.context.store, tables.account.key(foldUsername(username)), tables.account))
      ?.record;
  }

  /** The account after a change. */
  private async show(username: string): Promise<ManagedAccount> {
    const requests = [{ key: tables.account.key(foldUsername(username)) }, { key: tables.staff.key() }];
    const [accounts, staff] = (await afterCommit(async () => this.context.store.read(requests))).results;
    // The account was deleted in the meantime.
    if (!accounts?.[0]) throw new ChatError('ACCOUNT_NOT_FOUND');
    const account = tables.account.decode(accounts[0].value);
    const read = async () => this.context.store.read([{ key: tables.factors.key(account.id) }]);
    const suspensions = await afterCommit(async () => readSuspensions(this.context.store, [account.id]));
    const [factors] = (await afterCommit(read)).results;
    return view(Staff.from(staff?.[0]), account, factors?.[0], suspensions.get(account.id));
  }
}

function roleIn(staff: Staff, { id, role }: AccountRecord): ServiceRole {
  return staff.roleOf(id) ?? (role === 'guest' ? 'guest' : 'member');
}

function view(
  staff: Staff,
  account: AccountRecord,
  factors: Entry | undefined,
  suspension: Suspension | undefined,
): ManagedAccount {
  const { state, silenced, passwordHash } = account;
  const withoutPassword = passwordHash === '' && (state === 'active' || state === 'disabled');
  const secondFactor = factors !== undefined && hasFactor(tables.factors.decode(factors.value));
  const standing = { role: roleIn(staff, account), state, silenced, ...(suspension && { suspension }) };
  return { ...accountView(account), ...standing, withoutPassword, secondFactor };
}
