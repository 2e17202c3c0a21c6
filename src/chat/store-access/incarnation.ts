import type { ChatContext } from '../context/chat-context.js';
import { newAccountId } from '../context/ids.js';
import { tables } from '../tables/tables.js';
import { transact } from './transaction.js';

/** Identifies the store. Created at the first start. */
export async function readIncarnation({
  store,
  random,
}: Pick<ChatContext, 'random' | 'store'>): Promise<string> {
  return transact(store, async (tx) => {
    const found = await tx.readRow(tables.incarnation.at());
    if (found) return found.record.id;
    const id = newAccountId(random);
    tx.put(tables.incarnation.at(), { id });
    return id;
  });
}
