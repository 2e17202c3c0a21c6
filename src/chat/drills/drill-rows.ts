import type { Store, Key } from '../../storage/kv/store.js';
import type { DrillRecord, DrillResultRecord, DrillAudience } from '../records/drill-records.js';
import type { RecordType } from '../records/record.js';
import { records } from '../records/records.js';
import { applied, optimistically, readRecord } from '../store-access/optimistic.js';
import { readAll, readRange } from '../store-access/read-all.js';
import { drillKeys } from '../store-keys/drill-keys.js';

type Reader = Pick<Store, 'read'>;

/** Newest first. */
export async function readDrills(store: Reader): Promise<readonly DrillRecord[]> {
  const entries = await readRange(store, drillKeys.drills());
  return entries.map(({ value }) => records.drill.decode(value)).sort((a, b) => b.createTime - a.createTime);
}

/** The drills that have addressed a person. */
export async function drillsOf(
  store: Reader,
  accountId: string,
): Promise<readonly { readonly drill: DrillRecord; readonly result: DrillResultRecord }[]> {
  const drills = await readDrills(store);
  if (drills.length === 0) return [];
  const rows = await readAll(
    store,
    drills.map(({ id }) => ({ key: drillKeys.result(id, accountId) })),
  );
  return drills.flatMap((drill, i) =>
    (rows[i] ?? []).map(({ value }) => ({ drill, result: records.drillResult.decode(value) })),
  );
}

/** Does nothing if the row is gone, or if `change` returns undefined. */
export async function updateRow<T>(
  store: Store,
  key: Key,
  type: RecordType<T>,
  change: (record: T) => NoInfer<Partial<T>> | undefined,
): Promise<void> {
  await optimistically(async () => {
    const stored = await readRecord(store, key, type);
    const changed = stored && change(stored.record);
    if (!stored || !changed) return true;
    const value = type.encode({ ...stored.record, ...changed });
    const checks = [{ key, revision: stored.revision }];
    return applied(await store.commit({ reserve: true, checks, writes: [{ type: 'put', key, value }] }));
  });
}

/** For an account that is being deleted. Idempotent. */
export async function forgetDrills(store: Store, accountId: string): Promise<void> {
  const without = ({ accountIds }: DrillAudience) =>
    accountIds.includes(accountId) ? { accountIds: accountIds.filter((id) => id !== accountId) } : undefined;
  await updateRow(store, drillKeys.schedule(), records.drillSchedule, without);
  const results = (await readDrills(store)).map(({ id }) => ({ key: drillKeys.result(id, accountId) }));
  for (const { key } of (await readAll(store, [...results, drillKeys.warningsOf(accountId)])).flat())
    await store.commit({ reserve: true, checks: [], writes: [{ type: 'delete', key }] });
}
