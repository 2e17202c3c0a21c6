import type { Store } from '../../storage/kv/store.js';
import { readRowPages } from '../store-access/read-rows.js';
import type { BotRecord } from '../tables/bot-tables.js';
import { tables } from '../tables/tables.js';

export type BotHome = BotRecord & { readonly groupId: string };

/** All bots of the service, each with its home group. */
export async function* botHomes(store: Store): AsyncGenerator<BotHome> {
  for await (const rows of readRowPages(store, tables.bot.range(), 500))
    for (const { parts, record } of rows) if (!record.external) yield { ...record, groupId: parts[0] };
}

export async function findBotHome(store: Store, accountId: string): Promise<BotHome | undefined> {
  for await (const bot of botHomes(store)) if (bot.accountId === accountId) return bot;
  return undefined;
}
