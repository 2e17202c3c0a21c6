import { transact } from '../../../../chat/store-access/transaction.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { Store } from '../../../../storage/kv/store.js';
import { botTables, type BotMakerRecord } from '../tables.js';

/** Call this before the creation, so that an interruption leaves nothing without its maker. */
export async function noteMaker(store: Store, botId: string, made: BotMakerRecord): Promise<void> {
  await transact(store, async (tx) => {
    const profile = await tx.readRow(tables.profile.at(botId));
    if (profile && profile.record.state !== 'deleting')
      tx.put(botTables.maker.at(botId, made.id, String(made.createTime)), made);
  });
}
