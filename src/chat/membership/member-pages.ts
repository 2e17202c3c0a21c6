import type { Store } from '../../storage/kv/store.js';
import { readRowPages } from '../store-access/read-rows.js';
import type { MemberRecord } from '../tables/group-tables.js';
import { tables } from '../tables/tables.js';

/** Number of members per read. */
const page = 500;

/**
 * Yields all members of a group in the order of their usernames. Each page comes from a snapshot of its own.
 */
export async function* memberPages(
  store: Pick<Store, 'read'>,
  groupId: string,
): AsyncGenerator<readonly MemberRecord[]> {
  for await (const rows of readRowPages(store, tables.member.range(groupId), page))
    yield rows.map(({ record }) => record).filter(({ state }) => state === 'in');
}
