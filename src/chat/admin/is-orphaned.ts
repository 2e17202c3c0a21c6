import { isBot } from '../../model/bots.js';
import type { Store } from '../../storage/kv/store.js';
import { canRun } from '../commits/groups/group-roster.js';
import { foldUsername } from '../people/username.js';
import type { PersonRecord } from '../records/group-records.js';
import { records } from '../records/records.js';
import { keys } from '../store-keys/keys.js';
import { serviceKeys } from '../store-keys/service-keys.js';

/** Whether none of a group's owners can run it. `owners`: their numbers. */
export async function isOrphaned(
  store: Pick<Store, 'read'>,
  groupId: string,
  owners: readonly number[],
): Promise<boolean> {
  for (const number of owners) {
    const [[row] = []] = (await store.read([{ key: keys.person(groupId, number) }])).results;
    if (row && (await canOwn(store, records.person.decode(row.value)))) return false;
  }
  return true;
}

/** False for bots, guests, and accounts that are deleted, disabled or suspended. */
export async function canOwn(
  store: Pick<Store, 'read'>,
  { accountId, username }: PersonRecord,
): Promise<boolean> {
  if (username === '' || isBot(username)) return false;
  const { results } = await store.read([
    { key: keys.account(foldUsername(username)) },
    { key: serviceKeys.suspension(accountId) },
  ]);
  const [[account] = [], [suspension] = []] = results;
  return canRun(account) && !suspension;
}
