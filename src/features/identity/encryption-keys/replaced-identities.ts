// A password is enough to replace an identity, because people do lose all their keys. So that a stolen password destroys
// nothing, the replaced identity's secrets, dehydrated device and waiting items are kept for a time. Until then, only a
// request with that identity's key proof can delete them.
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import type { Transaction } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { encryptionTables } from './tables.js';

const { replaced, accountInbox, accountItem, accountShare, trust } = encryptionTables;

export type ReplacedRow = RowOf<typeof replaced>;

/** Returns the rows that are still kept, and deletes the others. A check of the `identity` row guards against new ones. */
export async function keptIdentities(
  context: Pick<ChatContext, 'now' | 'confirmedNow'>,
  tx: Transaction,
  accountId: string,
): Promise<readonly ReplacedRow[]> {
  const [rows] = await tx.read([replaced.range(accountId)]);
  const expired = rows.filter(({ record }) => record.expireTime <= confirmedTime(context));
  for (const row of expired) deleteReplaced(tx, row);
  return rows.filter((row) => !expired.includes(row));
}

export function deleteReplaced(tx: Transaction, row: ReplacedRow): void {
  tx.check(row, row);
  tx.delete(row);
  tx.delete(trust.range(...row.parts));
  deleteAccountInbox(tx, row.parts[0], row.record.deviceId);
}

export function deleteAccountInbox(tx: Transaction, accountId: string, inbox: string): void {
  tx.delete(accountInbox.at(accountId, inbox));
  tx.delete(accountItem.range(accountId, inbox));
  tx.delete(accountShare.range(accountId, inbox));
}
