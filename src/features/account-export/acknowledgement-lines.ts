import type { Store } from '../../storage/kv/store.js';
import { tables } from '../../chat/tables/tables.js';
import { readRecord } from '../../chat/store-access/optimistic.js';

/** The person's own acknowledgement of a message, if any. `number`: -1 for somebody who was never a member. */
export async function acknowledgementLines(
  store: Pick<Store, 'read'>,
  id: string,
  seq: number,
  number: number,
): Promise<readonly string[]> {
  if (number < 0) return [];
  const stored = await readRecord(store, tables.acknowledgement.key(id, seq, number), tables.acknowledgement);
  if (!stored) return [];
  const time = new Date(stored.record.time).toISOString();
  return [JSON.stringify({ type: 'acknowledgement', conversation_id: id, seq, time })];
}
