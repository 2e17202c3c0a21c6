import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Store } from '../../storage/kv/store.js';
import { readAllPositions } from '../../chat/message-log/thread-positions.js';
import { readRange } from '../../chat/store-access/read-all.js';
import { threadKeys } from '../../chat/tables/thread-keys.js';

/**
 * The line of an account file about the threads of a group; none if nothing is stored. `number`: the member's, if it
 * has one.
 */
export async function threadLines(
  store: Pick<Store, 'read'>,
  accountId: string,
  id: string,
  number: number | undefined,
): Promise<readonly object[]> {
  const follows =
    number !== undefined && number > 0 ? await readRange(store, threadKeys.follows(id, number)) : [];
  const read = await readAllPositions(store, accountId, id);
  if (follows.length + read.length === 0) return [];
  const followed = follows.map(({ key }) => decodeKey(key)[4]);
  return [{ type: 'threads', conversation_id: id, followed, read }];
}
