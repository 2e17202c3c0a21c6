import type { Store } from '../../storage/kv/store.js';
import { tables } from '../tables/tables.js';
import { Staff, readStaff, type Actor } from './staff.js';

/** A view of the store that throws ADMINISTRATORS_ONLY at each read unless the actor is an administrator. */
export function staffReader(store: Store, actor: Actor): Pick<Store, 'read'> {
  return {
    read: async (requests) => {
      const { revision, results } = await store.read([...requests, { key: tables.staff.key() }]);
      Staff.from(results.at(-1)?.[0]).requireAdministrator(actor);
      return { revision, results: results.slice(0, -1) };
    },
  };
}

/** Throws ADMINISTRATORS_ONLY. */
export async function requireAdministrator(store: Pick<Store, 'read'>, actor: Actor): Promise<Staff> {
  const staff = await readStaff(store);
  staff.requireAdministrator(actor);
  return staff;
}
