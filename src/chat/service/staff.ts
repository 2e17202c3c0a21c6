import { isBot } from '../../model/bots.js';
import type { Entry, Store } from '../../storage/kv/store.js';
import type { ServiceRole } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { readRow } from '../store-access/read-rows.js';
import type { AccountRecord } from '../tables/account-tables.js';
import { serviceTables, type StaffRecord } from '../tables/service-tables.js';

/** Maximum number of owners and administrators. */
const maxStaff = 100;

/** The person who makes a change: an account, or an operator with access to a server's data folder. */
export type Actor =
  | { readonly kind: 'account'; readonly accountId: string; readonly address: string }
  | { readonly kind: 'operator'; readonly name: string };

const nobody: StaffRecord = { accountIds: [], usernames: [], roles: [] };

export function isStaff(role: ServiceRole | undefined): role is 'owner' | 'administrator' {
  return role === 'owner' || role === 'administrator';
}

export async function readStaff(store: Pick<Store, 'read'>): Promise<Staff> {
  return new Staff((await readRow(store, serviceTables.staff.at()))?.record);
}

/**
 * The owners and administrators of the service. No bot can get a role, because the owners of its channel control its tokens.
 * A stored record may still list one. It never counts as an owner, and loses its rights once a person is an owner.
 */
export class Staff {
  /** `suspended`: ids of those whose role has no effect. Changes need them; suspended people have no sessions to read with. */
  constructor(
    readonly record: StaffRecord = nobody,
    private readonly suspended: ReadonlySet<string> = new Set(),
  ) {}

  static from(entry: Entry | undefined): Staff {
    return new Staff(entry && serviceTables.staff.decode(entry.value));
  }

  /** Undefined for members and guests. */
  roleOf(accountId: string): 'owner' | 'administrator' | undefined {
    return this.record.roles[this.record.accountIds.indexOf(accountId)];
  }

  /** Also for members and guests. */
  roleIn({ id, role }: Pick<AccountRecord, 'id' | 'role'>): ServiceRole {
    return this.roleOf(id) ?? role;
  }

  /** Without bots. */
  get people(): readonly { readonly accountId: string; readonly username: string }[] {
    const { accountIds, usernames } = this.record;
    return accountIds
      .map((accountId, i) => ({ accountId, username: usernames[i] ?? '' }))
      .filter(({ username }) => !isBot(username));
  }

  get hasOwner(): boolean {
    return this.people.some(({ accountId }) => this.roleOf(accountId) === 'owner');
  }

  /** Ids of the owners who are not suspended. */
  get activeOwners(): readonly string[] {
    return this.people.map(({ accountId }) => accountId).filter((id) => this.rightsOf(id) === 'owner');
  }

  nameOf(accountId: string): string {
    return this.record.usernames[this.record.accountIds.indexOf(accountId)] ?? '';
  }

  /** A copy in which an account has another role. Throws BOT_ROLE_FIXED, LAST_SERVICE_OWNER or STAFF_TOO_MANY. */
  with(accountId: string, username: string, role: ServiceRole): Staff {
    const others = this.without(accountId).record;
    const runs = isStaff(role);
    if (runs && isBot(username)) throw new ChatError('BOT_ROLE_FIXED');
    const record = {
      accountIds: [...others.accountIds, ...(runs ? [accountId] : [])],
      usernames: [...others.usernames, ...(runs ? [username] : [])],
      roles: [...others.roles, ...(runs ? [role] : [])],
    };
    if (record.roles.length > maxStaff) throw new ChatError('STAFF_TOO_MANY');
    const next = new Staff(record, this.suspended);
    // A service without an owner can go on without one.
    if (this.activeOwners.length > 0 && next.activeOwners.length === 0)
      throw new ChatError('LAST_SERVICE_OWNER');
    return next;
  }

  /** A copy without an account, even if it is the last owner. */
  without(accountId: string): Staff {
    const { accountIds, usernames, roles } = this.record;
    const isOther = (_: unknown, i: number) => accountIds[i] !== accountId;
    return new Staff(
      {
        accountIds: accountIds.filter(isOther),
        usernames: usernames.filter(isOther),
        roles: roles.filter(isOther),
      },
      this.suspended,
    );
  }

  /** Throws ADMINISTRATORS_ONLY. */
  requireAdministrator(actor: Actor): void {
    if (actor.kind === 'account' && !this.rightsOf(actor.accountId))
      throw new ChatError('ADMINISTRATORS_ONLY');
  }

  /** Throws ADMINISTRATORS_ONLY or SERVICE_OWNERS_ONLY. */
  requireOwner(actor: Actor): void {
    this.requireAdministrator(actor);
    if (actor.kind === 'account' && this.roleOf(actor.accountId) !== 'owner')
      throw new ChatError('SERVICE_OWNERS_ONLY');
  }

  /** Whether `requirePower` passes for this account. */
  hasPower(accountId: string, subjectId: string): boolean {
    const role = this.rightsOf(accountId);
    return role === 'owner' || (role === 'administrator' && !this.roleOf(subjectId));
  }

  /**
   * Administrators may act on members and guests, owners on everybody. Throws ADMINISTRATORS_ONLY or
   * SERVICE_OWNERS_ONLY.
   */
  requirePower(actor: Actor, subjectId: string): void {
    if (this.roleOf(subjectId)) this.requireOwner(actor);
    else this.requireAdministrator(actor);
  }

  /** The account's role, unless it has no effect. */
  private rightsOf(accountId: string): 'owner' | 'administrator' | undefined {
    const isVoid = this.suspended.has(accountId) || (isBot(this.nameOf(accountId)) && this.hasOwner);
    return isVoid ? undefined : this.roleOf(accountId);
  }
}
