import { defaultPolicy } from '../../model/content/urgent.js';
import type { Store } from '../../storage/kv/store.js';
import type { PolicyRecord } from '../tables/policy-tables.js';
import { tables } from '../tables/tables.js';
import { readRecord } from '../store-access/optimistic.js';

/** A conversation's escalation policy, or the default. Checks no permission. */
export async function readPolicy(store: Pick<Store, 'read'>, conversationId: string): Promise<PolicyRecord> {
  const stored = await readRecord(
    store,
    tables.escalationPolicy.key(conversationId),
    tables.escalationPolicy,
  );
  return stored?.record ?? defaultPolicy;
}
