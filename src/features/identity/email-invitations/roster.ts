import type { Time } from '../../../chat/context/types.js';
import { foldUsername } from '../../../chat/people/username.js';
import type { Actor, Staff } from '../../../chat/service/staff.js';
import { readRows } from '../../../chat/store-access/read-rows.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import {
  isInvited,
  type AddressedPerson,
  type InviteOutcome,
  type InviteRequest,
  type InviteResult,
  type Invitee,
} from '../../../model/content/invitees.js';
import type { Store } from '../../../storage/kv/store.js';
import { mailAddress } from '../../messaging/notifications/email/mail-address.js';
import { mailTables } from '../../messaging/notifications/email/mail-tables.js';
import { unusedAmong } from '../single-sign-on/identities/unused-accounts.js';
import { addressHash, isOpen, isSponsored, readActiveStaff, stateOf } from './invitee-rows.js';
import { inviteeTables, type InviteeRecord } from './tables.js';

/** `id`: of the invitee's row; '' if there is nobody to invite. */
export type PlannedInvitation = InviteResult & { readonly id: string; readonly account?: AccountRecord };

/** All accounts and invitees at one moment. It says who has not arrived, and whom an address or a username means. */
export class Roster {
  private constructor(
    private readonly staff: Staff,
    private readonly accounts: ReadonlyMap<string, AccountRecord>,
    private readonly unused: ReadonlySet<string>,
    private readonly records: ReadonlyMap<string, InviteeRecord>,
    private readonly now: Time,
  ) {}

  /** Throws ADMINISTRATORS_ONLY. */
  static async read(store: Store, actor: Actor, now: Time): Promise<Roster> {
    const staff = await readActiveStaff(store);
    staff.requireAdministrator(actor);
    const [accountRows, invitees] = await Promise.all([
      readRows(store, tables.account.range()),
      readRows(store, inviteeTables.invitee.range()),
    ]);
    const accounts = accountRows
      .map(({ record }) => record)
      .filter(({ state }) => state === 'active' || state === 'disabled');
    return new Roster(
      staff,
      new Map(accounts.map((one) => [one.id, one])),
      await unusedAmong(store, accounts),
      new Map(invitees.map(({ parts: [id], record }) => [id, record])),
      now,
    );
  }

  /** Those who are expected, and those who have recently accepted. */
  invitees(): Invitee[] {
    return [...new Set([...this.unused, ...this.records.keys()])].flatMap((id) => {
      const [account, record] = [this.accounts.get(id), this.records.get(id)];
      const isExpected = this.unused.has(id) || record?.hasAccount === false;
      if (!isExpected && !(account && record?.state === 'accepted')) return [];
      return {
        id,
        address: record?.address ?? '',
        name: account?.displayName ?? record?.name ?? '',
        username: account?.username ?? '',
        state: stateOf(this.staff, id, record, this.now),
        role: account ? this.staff.roleIn(account) : (record?.role ?? 'member'),
        updateTime: record?.updateTime ?? 0,
        failure: record?.failure ?? '',
      };
    });
  }

  /** The unused accounts that the actor can invite without looking at their addresses. */
  waiting(actor: Actor): PlannedInvitation[] {
    return [...this.unused].flatMap((id) => {
      const [account, record] = [this.accounts.get(id), this.records.get(id)];
      if (!account || !record || !isSponsored(this.staff, id, record) || !this.mayInvite(actor, id))
        return [];
      const state = stateOf(this.staff, id, record, this.now);
      return state === 'notInvited' || state === 'expired' ? planned(record.address, account, 'claim') : [];
    });
  }

  async plan(store: Store, actor: Actor, request: InviteRequest): Promise<PlannedInvitation[]> {
    const holders = new Map<string, Set<AccountRecord>>();
    const boxes = (await readRows(store, mailTables.box.range())).map(
      ({ parts: [id], record }) => [id, record] as const,
    );
    for (const [id, { address }] of [...this.records, ...boxes]) {
      const [account, key] = [this.accounts.get(id), address.toLowerCase()];
      if (account) holders.set(key, (holders.get(key) ?? new Set<AccountRecord>()).add(account));
    }
    const named = new Map([...this.accounts.values()].map((one) => [foldUsername(one.username), one]));
    const seen = new Set<string>();
    return (request.people ?? []).map((person) => {
      const address = mailAddress(person.address);
      if (address === undefined) return { ...person, id: '', outcome: 'invalid' };
      const key = address.toLowerCase();
      const owners = [...(holders.get(key) ?? [])];
      const one = this.planOne(
        actor,
        { ...person, address },
        named.get(foldUsername(person.username)),
        owners,
      );
      if (!isInvited(one)) return one;
      if (seen.has(one.id) || (seen.has(key) && owners.length < 2)) return { ...one, outcome: 'duplicate' };
      seen.add(one.id).add(key);
      if (request.addressOnly && !one.account) return { ...one, outcome: 'noAccount' };
      const record = this.records.get(one.id);
      const isSame = record?.address.toLowerCase() === key;
      const isPending = isSame && isOpen(stateOf(this.staff, one.id, record, this.now));
      return isPending && !request.resend ? { ...one, outcome: 'invited' } : one;
    });
  }

  /** `named`: the account with the person's username. `owners`: the accounts with the person's address. */
  private planOne(
    actor: Actor,
    { address, name, guest = false }: AddressedPerson,
    named: AccountRecord | undefined,
    owners: readonly AccountRecord[],
  ): PlannedInvitation {
    // An import renames someone whose username is taken, so the address outranks the name of an account in use.
    const isNamed = named !== undefined && (this.unused.has(named.id) || owners.length === 0);
    const account = isNamed ? named : (owners.find(({ id }) => this.unused.has(id)) ?? owners[0]);
    if (!account) return { id: addressHash(address), address, name, username: '', guest, outcome: 'new' };
    if (account.state === 'disabled') return planned(address, account, 'disabled');
    if (!this.unused.has(account.id)) return planned(address, account, 'member');
    if (!this.mayInvite(actor, account.id)) return planned(address, account, 'ownersOnly');
    const isClear = isNamed ? owners.length === 0 || owners.includes(account) : owners.length === 1;
    return planned(address, account, isClear ? 'claim' : 'ambiguous');
  }

  private mayInvite(actor: Actor, id: string): boolean {
    return actor.kind === 'operator' || this.staff.hasPower(actor.accountId, id);
  }
}

function planned(address: string, account: AccountRecord, outcome: InviteOutcome): PlannedInvitation {
  return { id: account.id, account, address, name: account.displayName, username: account.username, outcome };
}
