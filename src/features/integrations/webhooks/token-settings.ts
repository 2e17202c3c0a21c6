import type { Caller } from '../../../chat/context/types.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import type { BotToken } from '../../../model/bots.js';
import { noJsonFields, noRules, type IntegrationPaging } from '../../../model/content/integrations.js';
import type { Store } from '../../../storage/kv/store.js';
import { integrationTables, type IntegrationRecord } from './tables.js';

/** All that decides what a token's requests do. */
export type TokenSettings = IntegrationRecord & { readonly paging: IntegrationPaging };

export function settingsOf(
  { id, urgent, urgentAlerts }: Pick<BotToken, 'id' | 'urgent' | 'urgentAlerts'>,
  record: IntegrationRecord = { pagesAll: false, keyScope: id, rules: noRules, jsonFields: noJsonFields },
): TokenSettings {
  return {
    ...record,
    paging: record.pagesAll ? 'all' : urgent ? 'posts' : urgentAlerts ? 'recognized' : 'events',
  };
}

export async function readSettings(
  store: Store,
  { accountId, sessionId: id }: Caller,
): Promise<TokenSettings> {
  const [session, row] = await read(store, [
    tables.session.at(accountId, id),
    integrationTables.integration.at(accountId, id),
  ]);
  return settingsOf({ ...session?.record, id }, row?.record);
}

/** Whether every request pages unless a rule says otherwise, even one that can't be understood. */
export function pagesEveryPost({ paging }: TokenSettings): boolean {
  return paging === 'all' || paging === 'posts';
}
