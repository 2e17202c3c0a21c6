import type { Store } from '../../../storage/kv/store.js';
import type { BotMakerRecord } from '../../records/bot-records.js';
import { records } from '../../records/records.js';
import { applied, optimistically, readRecord } from '../../store-access/optimistic.js';
import { firstSchemaWith, hasSchema } from '../../store-access/schema.js';
import { botKeys } from '../../store-keys/bot-keys.js';
import { keys } from '../../store-keys/keys.js';

/** Call this before the creation, so that an interruption leaves nothing without its maker. */
export async function noteMaker(store: Store, botId: string, made: BotMakerRecord): Promise<void> {
  if (!(await hasSchema(store, firstSchemaWith.botAdministration))) return;
  const key = botKeys.maker(botId, made.id, made.createTime);
  const value = records.botMaker.encode(made);
  await optimistically(async () => {
    const profile = await readRecord(store, keys.profile(botId), records.profile);
    if (!profile || profile.record.state === 'deleting') return true;
    const checks = [{ key: keys.profile(botId), revision: profile.revision }];
    return applied(await store.commit({ checks, writes: [{ type: 'put', key, value }] }));
  });
}
