import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Store } from '../../storage/kv/store.js';
import type { BotRecord } from '../tables/bot-tables.js';
import { tables } from '../tables/tables.js';
import { readPages } from '../store-access/read-pages.js';

export type BotHome = BotRecord & { readonly groupId: string };

/** All bots of the service, each with its home group. */
export async function* botHomes(store: Store): AsyncGenerator<BotHome> {
  for await (const { entries } of readPages(store, tables.bot.range(), 500))
    for (const { key, value } of entries) {
      const bot = tables.bot.decode(value);
      if (!bot.external) yield { ...bot, groupId: String(decodeKey(key)[3]) };
    }
}

export async function findBotHome(store: Store, accountId: string): Promise<BotHome | undefined> {
  for await (const bot of botHomes(store)) if (bot.accountId === accountId) return bot;
  return undefined;
}
