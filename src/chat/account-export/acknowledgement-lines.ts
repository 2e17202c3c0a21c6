import type { Store } from '../../storage/kv/store.js';
import { records } from '../records/records.js';
import { readRecord } from '../store-access/optimistic.js';
import { urgentKeys } from '../store-keys/urgent-keys.js';

/** The person's own acknowledgement of a message, if any. `number`: -1 for somebody who was never a member. */
export async function acknowledgementLines(
  store: Pick<Store, 'read'>,
  id: string,
  seq: number,
  number: number,
): Promise<readonly string[]> {
  if (number < 0) return [];
  const stored = await readRecord(
    store,
    urgentKeys.acknowledgement(id, seq, number),
    records.acknowledgement,
  );
  if (!stored) return [];
  const time = new Date(stored.record.time).toISOString();
  return [JSON.stringify({ type: 'acknowledgement', conversation_id: id, seq, time })];
}
