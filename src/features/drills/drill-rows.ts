import type { DrillDelivery } from '../../model/drill.js';
import type { Store, Key } from '../../storage/kv/store.js';
import type { DrillRecord, DrillResultRecord, DrillAudience } from './tables.js';
import type { RecordType } from '../../chat/tables/record.js';
import { tables } from '../../chat/tables/tables.js';
import { applied, optimistically, readRecord } from '../../chat/store-access/optimistic.js';
import { readAll, readRange } from '../../chat/store-access/read-all.js';
import { drillTables } from './tables.js';

type Reader = Pick<Store, 'read'>;

/** Newest first. */
export async function readDrills(store: Reader): Promise<readonly DrillRecord[]> {
  const entries = await readRange(store, drillTables.drill.range());
  return entries
    .map(({ value }) => drillTables.drill.decode(value))
    .sort((a, b) => b.createTime - a.createTime);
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
    drills.map(({ id }) => ({ key: drillTables.result.key(id, accountId) })),
  );
  return drills.flatMap((drill, i) =>
    (rows[i] ?? []).map(({ value }) => ({ drill, result: drillTables.result.decode(value) })),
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
  await updateRow(store, drillTables.schedule.key(), drillTables.schedule, without);
  for (const { drill } of await drillsOf(store, accountId)) await forgetResult(store, drill.id, accountId);
  for (const { key } of await readRange(store, drillTables.expiryWarning.range(accountId)))
    await store.commit({ reserve: true, checks: [], writes: [{ type: 'delete', key }] });
}

export async function forgetResult(store: Store, id: string, accountId: string): Promise<void> {
  await store.commit({
    reserve: true,
    checks: [],
    writes: [
      { type: 'delete', key: drillTables.result.key(id, accountId) },
      { type: 'deleteRange', ...drillTables.delivery.range(id, accountId) },
    ],
  });
}

/** The deliveries to a page of a drill's people, oldest first, by account id. */
export async function readDeliveries(
  store: Reader,
  id: string,
  page: readonly DrillResultRecord[],
): Promise<ReadonlyMap<string, readonly DrillDelivery[]>> {
  const deliveries = new Map<string, DrillDelivery[]>();
  const [first, last] = [page[0], page.at(-1)];
  if (!first || !last) return deliveries;
  const { start } = drillTables.delivery.range(id, first.accountId);
  const { end } = drillTables.delivery.range(id, last.accountId);
  for (const { value } of await readRange(store, { start, end })) {
    const { recipient, method, result, count } = tables.timelineEntry.decode(value);
    const known = deliveries.get(String(recipient)) ?? [];
    if (method && result) deliveries.set(String(recipient), [...known, { method, result, count }]);
  }
  return deliveries;
}
