import type { Store } from '../../storage/kv/store.js';
import type { Writer } from '../people/usernames.js';
import { readRow } from '../store-access/read-rows.js';
import type { MemberRecord } from '../tables/group-tables.js';
import { tables } from '../tables/tables.js';

/** A present or former member. Undefined if the row belongs to an earlier account of that name. Checks no permission. */
export async function findMember(
  store: Pick<Store, 'read'>,
  groupId: string,
  { accountId, folded }: Writer,
): Promise<MemberRecord | undefined> {
  const row = await readRow(store, tables.member.at(groupId, folded));
  return row?.record.accountId === accountId ? row.record : undefined;
}
