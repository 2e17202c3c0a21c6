import { readRows } from '../../chat/store-access/read-rows.js';
import type { Row, RowRange, RowRef } from '../../chat/tables/table.js';
import type { KeyPart } from '../../storage/kv/key-codec.js';
import type { Entry, Put, Store, Write } from '../../storage/kv/store.js';

export function put<K extends KeyPart[], T>(place: RowRef<K, T>, record: NoInfer<T>): Put {
  return { type: 'put', ...place.with(record) };
}

/** The writes that turn the stored rows into the wanted ones. */
export function replacing(stored: readonly Entry[], wanted: readonly Put[]): Write[] {
  const surplus = new Map(stored.map((row) => [row.key.join(), row]));
  const writes: Write[] = [];
  for (const write of wanted) {
    const row = surplus.get(write.key.join());
    surplus.delete(write.key.join());
    if (!row || Buffer.compare(row.value, write.value) !== 0) writes.push(write);
  }
  for (const { key } of surplus.values()) writes.push({ type: 'delete', key });
  return writes;
}

/** The rows of a range, by a number in their keys. */
export async function readGrouped<K extends KeyPart[], T>(
  store: Pick<Store, 'read'>,
  range: RowRange<K, T>,
  numberOf: (parts: K) => number,
): Promise<Map<number, Row<K, T>[]>> {
  const groups = new Map<number, Row<K, T>[]>();
  for (const row of await readRows(store, range)) {
    const number = numberOf(row.parts);
    const group = groups.get(number);
    if (group) group.push(row);
    else groups.set(number, [row]);
  }
  return groups;
}
