import { systemAccountId } from '../../../../chat/context/system-ids.js';
import { read } from '../../../../chat/store-access/read-rows.js';
import type { AccountRecord } from '../../../../chat/tables/account-tables.js';
import { hasFactor } from '../../../../chat/tables/factor-tables.js';
import { tables } from '../../../../chat/tables/tables.js';
import { isBot } from '../../../../model/bots.js';
import type { Store } from '../../../../storage/kv/store.js';
import { signInTables } from '../tables.js';

/** The ids of the active people's accounts that nobody can sign in to, or ever has. Only those can be claimed. */
export async function unusedAmong(
  store: Pick<Store, 'read'>,
  accounts: readonly AccountRecord[],
): Promise<ReadonlySet<string>> {
  const candidates = accounts.filter(
    ({ id, username, state, passwordHash }) =>
      state === 'active' && passwordHash === '' && !isBot(username) && id !== systemAccountId,
  );
  const found = await read(
    store,
    candidates.map(
      ({ id }) => [tables.devices.at(id), tables.factors.at(id), signInTables.link.range(id)] as const,
    ),
  );
  const unused = candidates.filter((_, i) => {
    const [devices, factors, links = []] = found[i] ?? [];
    return !devices && !(factors && hasFactor(factors.record)) && links.length === 0;
  });
  return new Set(unused.map(({ id }) => id));
}
