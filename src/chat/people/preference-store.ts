import type { Layout, Preferences } from '../../model/layout.js';
import type { Store } from '../../storage/kv/store.js';
import type { Caller } from '../context/types.js';
import { preferencesOf } from '../tables/preference-tables.js';
import { tables } from '../tables/tables.js';
import { applied, optimistically } from '../store-access/optimistic.js';
import { firstSchemaWith, requireSchema } from '../store-access/schema.js';
import { callerProfile, profileCheck } from './account-lookup.js';

/** Reads and changes what people choose for all their devices. */
export class PreferenceStore {
  constructor(private readonly store: Store) {}

  async get({ accountId }: Caller): Promise<Preferences> {
    const { results } = await this.store.read([{ key: tables.preferences.key(accountId) }]);
    return preferencesOf(results[0]?.[0]);
  }

  /** Undefined: the service's default. */
  async setLayout({ accountId }: Caller, layout: Layout | undefined): Promise<void> {
    const { store } = this;
    await requireSchema(store, firstSchemaWith.preferences);
    const key = tables.preferences.key(accountId);
    const value = tables.preferences.encode({ layout: layout ?? '' });
    await optimistically(async () => {
      const checks = [profileCheck(accountId, await callerProfile(store, accountId))];
      return applied(await store.commit({ checks, writes: [{ type: 'put', key, value }] }));
    });
  }
}
