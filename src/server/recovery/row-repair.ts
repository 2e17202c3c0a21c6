import { readRange } from '../../chat/store-access/read-all.js';
import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Entry, Key, KeyRange, Put, Store, Write } from '../../storage/kv/store.js';

export function put(key: Key, value: Uint8Array): Put {
  return { type: 'put', key, value };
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

/** Rows of a conversation by a number in their keys. `part`: its position; by default it follows the kind. */
export async function readGrouped(
  store: Pick<Store, 'read'>,
  range: KeyRange,
  part = 3,
): Promise<Map<number, Entry[]>> {
  const groups = new Map<number, Entry[]>();
  for (const row of await readRange(store, range)) {
    const number = Number(decodeKey(row.key)[part]);
    const group = groups.get(number);
    if (group) group.push(row);
    else groups.set(number, [row]);
  }
  return groups;
}
