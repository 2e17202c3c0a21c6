import type { Core } from '../../../chat/chat-host.js';
import { readAccounts } from '../../../chat/people/account-lookup.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import type { Store } from '../../../storage/kv/store.js';
import {
  addressHash,
  deleteInvitee,
  inviteesWith,
  isSponsored,
  notInvited,
  putInvitee,
  readActiveStaff,
} from '../email-invitations/invitee-rows.js';
import { inviteeTables } from '../email-invitations/tables.js';
import { mailTables } from '../../messaging/notifications/email/mail-tables.js';
import { unusedAmong } from '../single-sign-on/identities/unused-accounts.js';

/**
 * The accounts that an import, an admin or an invitation has given this address. Addresses that people have confirmed
 * with a code have no index, so only that of `namesake` counts.
 */
export async function accountsWithAddress(
  store: Store,
  address: string,
  namesake: AccountRecord | undefined,
): Promise<readonly AccountRecord[]> {
  const staff = await readActiveStaff(store);
  const ids = (await inviteesWith(store, addressHash(address)))
    .filter(({ parts: [id], record }) => record.hasAccount && isSponsored(staff, id, record))
    .map(({ parts: [id] }) => id);
  const box = namesake && (await readRow(store, mailTables.box.at(namesake.id)))?.record;
  if (namesake && box?.address.toLowerCase() === address.toLowerCase() && !box.isUnproven)
    ids.push(namesake.id);
  const accounts = await readAccounts(store, ids);
  return accounts.map(({ record }) => record).filter(({ id }) => ids.includes(id));
}

/**
 * Stores the address of an unused account as an import does, so that its person can claim it. `former`: the provider's
 * address before this change. An address that an admin has entered stays until the provider's changes.
 */
export async function expectAt(
  { context: { store }, service }: Pick<Core, 'context' | 'service'>,
  account: AccountRecord,
  address: string,
  former: string | undefined,
): Promise<void> {
  const { id, role } = account;
  if (!(await unusedAmong(store, [account])).has(id)) return;
  const invited = (await inviteesWith(store, addressHash(address))).find(({ record }) => !record.hasAccount);
  await service.change({
    reads: [inviteeTables.invitee.at(id), inviteeTables.invitee.at(invited?.parts[0] ?? '')],
    apply: (tx, [own, open]) => {
      const before = own?.record;
      // The address gives access, and SCIM must not hand out an account with a role.
      if (tx.staff.roleOf(id) || before?.state === 'accepted') return;
      const isSame = before && addressHash(before.address) === addressHash(address);
      if (isSame ? !open : before?.sponsorId && former === address) return;
      // An invitation that would create a second account leads to this one instead.
      if (open) deleteInvitee(tx, open);
      const record = open?.record ?? { ...notInvited, updateTime: tx.now };
      putInvitee(tx, id, before, { ...record, address, role, hasAccount: true });
    },
  });
}

/** For an address that the provider has removed. It must not claim the account any more. */
export async function forgetAddress(
  { service }: Pick<Core, 'service'>,
  id: string,
  address: string,
): Promise<void> {
  await service.change({
    reads: [inviteeTables.invitee.at(id)],
    apply: (tx, [row]) => {
      if (row && row.record.state !== 'accepted' && addressHash(row.record.address) === addressHash(address))
        deleteInvitee(tx, row);
    },
  });
}
