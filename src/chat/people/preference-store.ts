import type { Layout, Preferences } from '../../model/layout.js';
import type { Store } from '../../storage/kv/store.js';
import type { Caller } from '../context/types.js';
import { readRow } from '../store-access/read-rows.js';
import { preferencesOf } from '../tables/preference-tables.js';
import { tables } from '../tables/tables.js';
import { transactAs } from './account-lookup.js';

/** Reads and changes what people choose for all their devices. */
export class PreferenceStore {
  constructor(private readonly store: Store) {}

  async get({ accountId }: Caller): Promise<Preferences> {
    return preferencesOf(await readRow(this.store, tables.preferences.at(accountId)));
  }

  /** Undefined: the service's default. */
  async setLayout({ accountId }: Caller, layout: Layout | undefined): Promise<void> {
    const { store } = this;
    await transactAs(store, accountId, (tx) =>
      tx.put(tables.preferences.at(accountId), { layout: layout ?? '' }),
    );
  }
}
