import { isBot } from '../../../model/bots.js';
import type { Store } from '../../../storage/kv/store.js';
import { canRun } from '../../../chat/commits/groups/group-roster.js';
import { foldUsername } from '../../../chat/people/username.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import type { PersonRecord } from '../../../chat/tables/group-tables.js';
import { tables } from '../../../chat/tables/tables.js';

/** Whether none of a group's owners can run it. `owners`: their numbers. */
export async function isOrphaned(
  store: Pick<Store, 'read'>,
  groupId: string,
  owners: readonly number[],
): Promise<boolean> {
  for (const number of owners) {
    const person = await readRow(store, tables.person.at(groupId, number));
    if (person && (await canOwn(store, person.record))) return false;
  }
  return true;
}

/** False for bots, guests, and accounts that are deleted, disabled or suspended. */
export async function canOwn(
  store: Pick<Store, 'read'>,
  { accountId, username }: PersonRecord,
): Promise<boolean> {
  if (username === '' || isBot(username)) return false;
  const [account, suspension] = await read(store, [
    tables.account.at(foldUsername(username)),
    tables.suspension.at(accountId),
  ]);
  return canRun(account) && !suspension;
}
