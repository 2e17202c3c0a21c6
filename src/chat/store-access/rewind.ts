import type { Rewind } from '../../model/rewind.js';
import type { Store } from '../../storage/kv/store.js';
import { tables } from '../tables/tables.js';
import { readRow } from './read-rows.js';

/** Undefined unless a restore or a recovery has filled this store. */
export async function readRewind(store: Pick<Store, 'read'>): Promise<Rewind | undefined> {
  return (await readRow(store, tables.rewind.at()))?.record;
}
