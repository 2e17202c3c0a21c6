import type { Store } from '../../../storage/kv/store.js';
import { tables } from '../../../chat/tables/tables.js';
import { applied, optimistically, readRecord } from '../../../chat/store-access/optimistic.js';
import { firstSchemaWith, hasSchema } from '../../../chat/store-access/schema.js';
import { botKeys } from '../bot-keys.js';
import { botTables } from '../tables.js';
import type { BotMakerRecord } from '../tables.js';

/** Call this before the creation, so that an interruption leaves nothing without its maker. */
export async function noteMaker(store: Store, botId: string, made: BotMakerRecord): Promise<void> {
  if (!(await hasSchema(store, firstSchemaWith.botAdministration))) return;
  const key = botKeys.maker(botId, made.id, made.createTime);
  const value = botTables.maker.encode(made);
  await optimistically(async () => {
    const profile = await readRecord(store, tables.profile.key(botId), tables.profile);
    if (!profile || profile.record.state === 'deleting') return true;
    const checks = [{ key: tables.profile.key(botId), revision: profile.revision }];
    return applied(await store.commit({ checks, writes: [{ type: 'put', key, value }] }));
  });
}
