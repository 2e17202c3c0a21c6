import { idOfCode } from '../../../chat/auth/secrets/secret-code.js';
import type { Time } from '../../../chat/context/types.js';
import { Staff } from '../../../chat/service/staff.js';
import { readSuspensions } from '../../../chat/service/suspension.js';
import { read, readRow, readRows } from '../../../chat/store-access/read-rows.js';
import type { Transaction } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import type { InviteeState } from '../../../model/content/invitees.js';
import type { Store } from '../../../storage/kv/store.js';
import { inviteeTables, type InviteeRecord } from './tables.js';

const { invitee, inviteeByAddress, inviteeQueue } = inviteeTables;

type Reader = Pick<Store, 'read'>;

export type InviteeRow = RowOf<typeof invitee>;

/** A sponsor who is never an admin. */
export const nobody = '-';

export const notInvited = {
  name: '',
  hasAccount: true,
  sponsorId: '',
  role: 'member',
  state: 'known',
  updateTime: 0,
  inviter: '',
  language: 'en',
  groups: [],
  secrets: [],
  expireTime: 0,
  attempts: 0,
  dueTime: 0,
  failure: '',
  claimant: '',
} as const satisfies Omit<InviteeRecord, 'address'>;

/** Addresses that differ only in case are the same. */
export function addressHash(address: string): string {
  return idOfCode(`address ${address.toLowerCase()}`);
}

/** Writes an invitee with its index rows. `before`: what is stored under the id. */
export function putInvitee(
  tx: Transaction,
  id: string,
  before: InviteeRecord | undefined,
  record: InviteeRecord,
): void {
  const [oldHash, hash] = [before && addressHash(before.address), addressHash(record.address)];
  if (oldHash !== hash) {
    if (oldHash) tx.delete(inviteeByAddress.at(oldHash, id));
    tx.put(inviteeByAddress.at(hash, id), {});
  }
  if (before?.dueTime !== record.dueTime) {
    if (before?.dueTime) tx.delete(inviteeQueue.at(before.dueTime, id));
    if (record.dueTime) tx.put(inviteeQueue.at(record.dueTime, id), {});
  }
  tx.put(invitee.at(id), record, { erase: before !== undefined && oldHash !== hash });
}

export function deleteInvitee(tx: Transaction, { parts: [id], record }: InviteeRow): void {
  tx.delete(invitee.at(id));
  tx.delete(inviteeByAddress.at(addressHash(record.address), id));
  if (record.dueTime) tx.delete(inviteeQueue.at(record.dueTime, id));
}

export async function inviteesWith(store: Reader, hash: string): Promise<readonly InviteeRow[]> {
  const found = await readRows(store, inviteeByAddress.range(hash));
  const rows = await read(
    store,
    found.map(({ parts: [, id] }) => invitee.at(id)),
  );
  return rows.filter((row) => row !== undefined);
}

/** The invitation as an expired one. */
export function withoutLinks(record: InviteeRecord): InviteeRecord {
  const state = record.state === 'queued' ? 'sent' : record.state;
  return { ...record, state, secrets: [], expireTime: 0, dueTime: 0 };
}

/** Whether it has a link, is about to get one, or has an address that an admin has entered. */
export function givesAccess({ state, secrets, sponsorId }: InviteeRecord): boolean {
  if (state === 'accepted') return false;
  return state === 'queued' || secrets.length > 0 || (sponsorId !== '' && sponsorId !== nobody);
}

/** Without links, and with an address that an admin has to confirm again. */
export function withoutAccess(record: InviteeRecord): InviteeRecord {
  return { ...withoutLinks(record), sponsorId: record.sponsorId === '' ? '' : nobody };
}

/** Unlike `readStaff`, also knows who is suspended. */
export async function readActiveStaff(store: Reader): Promise<Staff> {
  const record = (await readRow(store, tables.staff.at()))?.record;
  return new Staff(record, new Set((await readSuspensions(store, record?.accountIds ?? [])).keys()));
}

/** Whether the person who entered the address could enter it now. The mailbox may be that person's own. */
export function isSponsored(staff: Staff, id: string, { sponsorId }: InviteeRecord): boolean {
  return sponsorId === '' || staff.hasPower(sponsorId, id);
}

/** Whether the address gives access. An account that has become an admin or an owner needs a new invitation. */
export function isTrusted(staff: Staff, id: string, record: InviteeRecord): boolean {
  return isSponsored(staff, id, record) && (staff.roleOf(id) ?? record.role) === record.role;
}

export function stateOf(
  staff: Staff,
  id: string,
  record: InviteeRecord | undefined,
  now: Time,
): InviteeState {
  if (!record) return 'noAddress';
  const { state, expireTime } = record;
  if (state === 'known') return 'notInvited';
  if (state === 'accepted' || state === 'failed') return state;
  return isTrusted(staff, id, record) && (state === 'queued' || expireTime > now) ? state : 'expired';
}

export function isOpen(state: InviteeState): boolean {
  return state === 'queued' || state === 'sent';
}
