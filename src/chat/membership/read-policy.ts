import { defaultPolicy } from '../../model/content/urgent.js';
import type { Store } from '../../storage/kv/store.js';
import type { PolicyRecord } from '../records/policy-records.js';
import { records } from '../records/records.js';
import { readRecord } from '../store-access/optimistic.js';
import { keys } from '../store-keys/keys.js';

/** A conversation's escalation policy, or the default. Checks no permission. */
export async function readPolicy(store: Pick<Store, 'read'>, conversationId: string): Promise<PolicyRecord> {
  const stored = await readRecord(store, keys.escalationPolicy(conversationId), records.escalationPolicy);
  return stored?.record ?? defaultPolicy;
}
