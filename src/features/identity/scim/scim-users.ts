import type { Core } from '../../../chat/chat-host.js';
import { newAccountId } from '../../../chat/context/ids.js';
import { ChatError, isRefusal } from '../../../chat/errors/chat-error.js';
import { optimistically } from '../../../chat/store-access/optimistic.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { deleteRows } from '../../../chat/store-access/transaction.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { maxDisplayName, maxJobTitle } from '../../../model/limits.js';
import { saysGuest } from '../../../platform/people-list/people-states.js';
import type { AccountDecisions } from '../../workspace/admin/account-decisions.js';
import { noOrder, orderFor } from '../../workspace/admin/account-orders.js';
import { adminReasons } from '../../workspace/admin/reasons.js';
import type { EmailInvitations } from '../email-invitations/email-invitations.js';
import { mailAddress } from '../../messaging/notifications/email/mail-address.js';
import { AccountActivation } from './account-activation.js';
import { AccountMatching, matchRow } from './account-matching.js';
import { expectAt, forgetAddress } from './known-addresses.js';
import { scimLimits } from './limits.js';
import type { Attributes, Collection, Lookup, Resource, UserAttributes } from './resources.js';
import { ScimError } from './scim-error.js';
import type { ScimGroups } from './scim-groups.js';
import { scimSource, scimTables } from './tables.js';
import {
  addressOf,
  attributesOf,
  findUsers,
  isLiving,
  nameRow,
  readUserPage,
  writeUser,
  type User,
} from './user-rows.js';

type Parts = Pick<Core, 'context' | 'service' | 'profiles'> & {
  readonly decisions: AccountDecisions;
  readonly emailInvitations: EmailInvitations;
  readonly groups: ScimGroups;
};

/**
 * The accounts that the provider has created or adopted. It sees no others. A user's id is the account's id, and
 * `active` is the account's state. Every step can be repeated, because providers retry what has failed.
 */
export class ScimUsers implements Collection<UserAttributes> {
  readonly indexed = ['id', 'userName', 'externalId', 'displayName', 'emails.value'];
  readonly matching: AccountMatching;
  private readonly activation: AccountActivation;

  constructor(private readonly parts: Parts) {
    this.matching = new AccountMatching(parts);
    this.activation = new AccountActivation(parts);
  }

  async get(id: string): Promise<Resource> {
    return toResource(await this.require(id));
  }

  async page(offset: number, count: number) {
    const { store } = this.parts.context;
    const total = await store.count(scimTables.user.range());
    const users = offset < total && count > 0 ? await readUserPage(store, offset, count) : [];
    return { total, items: users.map(toResource) };
  }

  async candidates(lookups: readonly Lookup[] | undefined): Promise<readonly Resource[]> {
    const { store } = this.parts.context;
    if (lookups) return (await findUsers(store, lookups)).map(toResource);
    if ((await store.count(scimTables.user.range())) > scimLimits.scannedUsers)
      throw new ScimError(
        'tooMany',
        `With this many users, a filter must use eq on one of: ${this.indexed.join(', ')}.`,
      );
    return (await this.page(0, scimLimits.scannedUsers)).items;
  }

  async create(wanted: UserAttributes): Promise<Resource> {
    const attributes = encode(wanted);
    const id = await optimistically(async () => this.insert(wanted, attributes));
    return this.applyToAccount(id, undefined, wanted);
  }

  async update(id: string, change: (stored: Attributes) => UserAttributes): Promise<Resource> {
    const { before, wanted } = await optimistically(async () => {
      const { record, account } = await this.require(id);
      const stored = attributesOf(record);
      const changed = change(stored);
      // Removing the type grants no rights. The type stays, so that the role follows the next one.
      const { userType = '' } = stored;
      const next = !changed.userType && saysGuest(userType) ? { ...changed, userType } : changed;
      if (next.active === false) await this.activation.deactivate(account);
      const attributes = encode(next);
      if (attributes === record.attributes) return { before: stored, wanted: next };
      const namesake = await readRow(this.parts.context.store, nameRow(next.userName));
      if (namesake && namesake.record.id !== id) throw nameTaken();
      // First, because a retry sees no change once the attributes are stored.
      await this.setProfile(account, stored, next);
      if (next.userType && roleOf(next) !== roleOf(stored)) await this.setRole(account, roleOf(next));
      const former = addressOf(stored);
      if (former && former.toLowerCase() !== addressOf(next)?.toLowerCase())
        await forgetAddress(this.parts, id, former);
      return this.parts.service.change({
        reads: [scimTables.user.at(id), nameRow(next.userName)],
        apply: (tx, [row, holder]) => {
          if (row?.record.attributes !== record.attributes) return undefined;
          if (holder && holder.record.id !== id) throw nameTaken();
          writeUser(tx, id, record, { ...record, attributes, updateTime: tx.now });
          return { before: stored, wanted: next };
        },
      });
    });
    return this.applyToAccount(id, before, wanted);
  }

  async deactivate(id: string): Promise<void> {
    await this.activation.deactivate((await this.require(id)).account);
  }

  /** Only disables the account. Deleting it, with its messages or without, is for an admin to decide. */
  async delete(id: string): Promise<void> {
    await this.deactivate(id);
    await this.remove(id);
  }

  /** For an account that anybody has disabled or enabled. Idempotent. */
  async noteState(id: string, state: 'active' | 'disabled'): Promise<void> {
    const { context, emailInvitations } = this.parts;
    const [user, disabled] = await read(context.store, [scimTables.user.at(id), scimTables.disabled.at(id)]);
    // Otherwise, the provider could undo it if an admin disables the account later.
    if (state === 'active' && disabled) await deleteRows(context.store, [disabled]);
    if (state === 'active' || !user) return;
    const { userName, emails = [] } = attributesOf(user.record);
    await emailInvitations.endNewcomers(
      [userName, ...emails.map(({ value = '' }) => value)].flatMap((text) => mailAddress(text) ?? []),
    );
  }

  /** For an account that is being deleted. Idempotent. */
  async forget(id: string): Promise<void> {
    const { store } = this.parts.context;
    const [user, disabled, spared, activity, matches, profile] = await read(store, [
      scimTables.user.at(id),
      scimTables.disabled.at(id),
      scimTables.spared.at(id),
      scimTables.activity.at(),
      scimTables.match.range(),
      tables.profile.at(id),
    ]);
    if (user) await this.remove(id);
    const username = profile?.record.username ?? id;
    const isNamed = [id, username].some((text) => activity?.record.error.includes(text));
    const own = matches.filter(({ record }) => record.accountId === id);
    const rows = [disabled, spared, ...own, isNamed ? activity : undefined];
    await deleteRows(
      store,
      rows.filter((row) => row !== undefined),
    );
  }

  private async remove(id: string): Promise<void> {
    await this.parts.groups.forget(id);
    await this.parts.service.change({
      reads: [scimTables.user.at(id)],
      apply: (tx, [row]) => row && writeUser(tx, id, row.record, undefined),
    });
  }

  private async require(id: string): Promise<User> {
    const [user] = await findUsers(this.parts.context.store, [['id', id]]);
    if (!user) throw new ScimError(404, 'There is no user with this id.');
    return user;
  }

  /** Stores the user in the commit that decides on the account. Undefined: something has changed meanwhile. */
  private async insert(wanted: UserAttributes, attributes: string): Promise<string | undefined> {
    const { context, decisions } = this.parts;
    await this.requireFree(wanted.userName);
    const { username, accountId: adopted } = await this.matching.find(wanted);
    const id = adopted ?? newAccountId(context.random);
    const reads = [nameRow(wanted.userName), scimTables.user.at(id), matchRow(wanted.userName)] as const;
    const role = roleOf(wanted);
    const outcome = { isStored: false };
    try {
      await decisions.place(username, { reads, adds: true }, (tx, account, [name, user, match]) => {
        outcome.isStored = !name && !user && account?.id === adopted;
        if (!outcome.isStored) return undefined;
        if (match) tx.delete(match);
        writeUser(tx, id, undefined, { username, attributes, createTime: tx.now, updateTime: tx.now });
        const note = { actor: scimSource, subjectId: id, subject: username };
        tx.log(
          undefined,
          account ? { ...note, action: 'scim.adopt' } : { ...note, action: 'account.create', after: role },
        );
        if (account) return undefined;
        return { ...noOrder, kind: 'create', accountId: id, username, createTime: tx.now, role };
      });
    } catch (error) {
      if (isRefusal(error, adminReasons.USERNAME_TAKEN)) return undefined;
      throw error;
    }
    return outcome.isStored ? id : undefined;
  }

  /** Also clears away a user whose account never came to be, because somebody else took the username first. */
  private async requireFree(userName: string): Promise<void> {
    const { context, decisions } = this.parts;
    const id = (await readRow(context.store, nameRow(userName)))?.record.id;
    const user = id === undefined ? undefined : await readRow(context.store, scimTables.user.at(id));
    if (id === undefined || !user) return;
    // Completes an interrupted creation first.
    await decisions.place(user.record.username, {}, (_, account) => {
      if (account?.id === id) throw nameTaken();
      return undefined;
    });
    await this.remove(id);
  }

  private async applyToAccount(
    id: string,
    before: UserAttributes | undefined,
    wanted: UserAttributes,
  ): Promise<Resource> {
    const { account } = await this.require(id);
    if (wanted.active ?? !before) await this.activation.activate(account);
    const address = addressOf(wanted);
    // Also while the account is disabled: its former address must not claim it later.
    const former = before && addressOf(before);
    if (address) await expectAt(this.parts, { ...account, state: 'active' }, address, former);
    else if (former) await forgetAddress(this.parts, id, former);
    await this.setProfile(account, account.state === 'disabled' ? undefined : before, wanted);
    if (!before && wanted.active === false) await this.activation.deactivate(account);
    return this.get(id);
  }

  /** Admins and owners keep their role. Idempotent. */
  private async setRole({ id, username }: AccountRecord, role: 'member' | 'guest'): Promise<void> {
    await this.parts.decisions.place(username, {}, (tx, account) => {
      if (account?.id !== id || !isLiving(account) || tx.staff.roleOf(id)) return undefined;
      const before = tx.staff.roleIn(account);
      if (before === role) return undefined;
      const note = { actor: scimSource, subjectId: id, subject: username };
      tx.log(undefined, { ...note, action: 'account.role', before, after: role });
      return orderFor(account, { role });
    });
  }

  /** What people have changed in their own profile stays until the provider changes it. */
  private async setProfile(
    account: AccountRecord,
    before: UserAttributes | undefined,
    wanted: UserAttributes,
  ): Promise<void> {
    const [old, next] = [before && profileOf(before), profileOf(wanted)];
    for (const field of ['displayName', 'title'] as const) {
      const isNew = old ? old[field] !== next[field] : next[field] !== '';
      if (!isNew || account[field] === next[field]) continue;
      await this.parts.profiles
        .set({ accountId: account.id }, { [field]: next[field] })
        .catch((error: unknown) => {
          // A text that is not permitted here, or a disabled account, fails no request.
          if (!(error instanceof ChatError) || error.code === 'UNAVAILABLE') throw error;
        });
    }
  }
}

function roleOf({ userType = '' }: UserAttributes): 'member' | 'guest' {
  return saysGuest(userType) ? 'guest' : 'member';
}

function profileOf({ displayName, name = {}, title = '' }: UserAttributes) {
  const whole = displayName ?? name.formatted ?? [name.givenName, name.familyName].filter(Boolean).join(' ');
  const cut = (text: string, most: number) => Array.from(text).slice(0, most).join('');
  return { displayName: cut(whole, maxDisplayName), title: cut(title, maxJobTitle) };
}

function encode(attributes: UserAttributes): string {
  const json = JSON.stringify({ ...attributes, active: undefined });
  if (Buffer.byteLength(json) > scimLimits.userBytes)
    throw new ScimError(
      'invalidValue',
      `A user's attributes can take up to ${scimLimits.userBytes} bytes. Map fewer of them.`,
    );
  return json;
}

function nameTaken(): ScimError {
  return new ScimError('uniqueness', 'Another user has this userName.');
}

function toResource({ record, account }: User): Resource {
  const attributes = { ...attributesOf(record), active: account.state === 'active' };
  return { id: account.id, attributes, createTime: record.createTime, updateTime: record.updateTime };
}
