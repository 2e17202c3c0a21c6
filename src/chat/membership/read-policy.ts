import { defaultPolicy } from '../../model/content/urgent.js';
import type { Store } from '../../storage/kv/store.js';
import { readRow } from '../store-access/read-rows.js';
import type { PolicyRecord } from '../tables/policy-tables.js';
import { tables } from '../tables/tables.js';

/** A conversation's escalation policy, or the default. Checks no permission. */
export async function readPolicy(store: Pick<Store, 'read'>, conversationId: string): Promise<PolicyRecord> {
  const stored = await readRow(store, tables.escalationPolicy.at(conversationId));
  return stored?.record ?? defaultPolicy;
}
