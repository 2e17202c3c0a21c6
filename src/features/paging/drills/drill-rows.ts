import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { deleteRows, transact } from '../../../chat/store-access/transaction.js';
import { RowRange, type RowRef } from '../../../chat/tables/table.js';
import type { DrillDelivery } from '../../../model/drill.js';
import type { KeyPart } from '../../../storage/kv/key-codec.js';
import type { Store } from '../../../storage/kv/store.js';
import { drillTables, type DrillRecord, type DrillResultRecord, type DrillAudience } from './tables.js';

type Reader = Pick<Store, 'read'>;

/** Newest first. */
export async function readDrills(store: Reader): Promise<readonly DrillRecord[]> {
  const rows = await readRows(store, drillTables.drill.range());
  return rows.map(({ record }) => record).sort((a, b) => b.createTime - a.createTime);
}

/** The drills that have addressed a person. */
export async function drillsOf(
  store: Reader,
  accountId: string,
): Promise<readonly { readonly drill: DrillRecord; readonly result: DrillResultRecord }[]> {
  const drills = await readDrills(store);
  const places = drills.map(({ id }) => drillTables.result.at(id, accountId));
  const rows = await read(store, places);
  return drills.flatMap((drill, i) => (rows[i] ? { drill, result: rows[i].record } : []));
}

/** Does nothing if the row is gone, or if `change` returns undefined. */
export async function updateRow<K extends KeyPart[], T>(
  store: Store,
  place: RowRef<K, T>,
  change: (record: T) => NoInfer<Partial<T>> | undefined,
): Promise<void> {
  await transact(store, async (tx) => {
    const row = await tx.readRow(place);
    const changed = row && change(row.record);
    if (row && changed) tx.put(place, { ...row.record, ...changed });
    tx.useReserve();
  });
}

/** For an account that is being deleted. Idempotent. */
export async function forgetDrills(store: Store, accountId: string): Promise<void> {
  const without = ({ accountIds }: DrillAudience) =>
    accountIds.includes(accountId) ? { accountIds: accountIds.filter((id) => id !== accountId) } : undefined;
  await updateRow(store, drillTables.schedule.at(), without);
  for (const { drill } of await drillsOf(store, accountId)) await forgetResult(store, drill.id, accountId);
  for (const row of await readRows(store, drillTables.expiryWarning.range(accountId)))
    await deleteRows(store, [row]);
}

export async function forgetResult(store: Store, id: string, accountId: string): Promise<void> {
  await deleteRows(store, [drillTables.result.at(id, accountId), drillTables.delivery.range(id, accountId)]);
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
  for (const { record } of await readRows(store, new RowRange(drillTables.delivery, { start, end }))) {
    const { recipient, method, result, count } = record;
    const known = deliveries.get(String(recipient)) ?? [];
    if (method && result) deliveries.set(String(recipient), [...known, { method, result, count }]);
  }
  return deliveries;
}
