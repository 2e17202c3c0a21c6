import type { ChatContext } from '../context/chat-context.js';
import { newAccountId } from '../context/ids.js';
import { tables } from '../tables/tables.js';
import { applied, optimistically, readRecord } from './optimistic.js';

/** Identifies the store. Created at the first start. */
export async function readIncarnation({
  store,
  random,
}: Pick<ChatContext, 'random' | 'store'>): Promise<string> {
  return optimistically(async () => {
    const found = await readRecord(store, tables.incarnation.key(), tables.incarnation);
    if (found) return found.record.id;
    const id = newAccountId(random);
    const value = tables.incarnation.encode({ id });
    const write = { type: 'put' as const, key: tables.incarnation.key(), value };
    return (
      applied(
        await store.commit({ checks: [{ key: tables.incarnation.key(), revision: null }], writes: [write] }),
      ) && id
    );
  });
}
