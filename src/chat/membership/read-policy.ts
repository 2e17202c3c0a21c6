import { defaultPolicy } from '../../model/content/urgent.js';
import type { Store } from '../../storage/kv/store.js';
import { readRow } from '../store-access/read-rows.js';
import type { PolicyRecord, SharedPolicyRecord } from '../tables/policy-tables.js';
import { tables } from '../tables/tables.js';

type Reader = Pick<Store, 'read'>;

/** The escalation policy that applies in a conversation: a shared one, its own, or the default. Checks no permission. */
export async function readPolicy(store: Reader, conversationId: string): Promise<PolicyRecord> {
  return resolvePolicy(store, (await readRow(store, tables.escalationPolicy.at(conversationId)))?.record);
}

/** Like `readPolicy`, given the conversation's row. If the shared policy is gone, the channel's own earlier steps apply. */
export async function resolvePolicy(store: Reader, stored: PolicyRecord | undefined): Promise<PolicyRecord> {
  if (stored?.shared === undefined) return stored ?? defaultPolicy;
  const row = await readRow(store, tables.sharedPolicy.at(stored.shared));
  return row
    ? { senders: stored.senders, ...sharedRules(stored.shared, row.record) }
    : { ...stored, shared: undefined };
}

/** A shared policy as a channel uses it. */
export function sharedRules(name: string, record: SharedPolicyRecord): Omit<PolicyRecord, 'senders'> {
  const { repeatSeconds, pageAgainSeconds, repeats, repeatAfterSeconds } = record;
  const steps = record.steps.map(({ accountIds, nextIn, ...step }) => ({
    ...step,
    ...(nextIn.length > 0 && { nextIn }),
    people: [],
    hookId: '',
    shared: { name, accountIds },
  }));
  return { shared: name, repeatSeconds, steps, pageAgainSeconds, repeats, repeatAfterSeconds };
}
