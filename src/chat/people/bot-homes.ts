import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Store } from '../../storage/kv/store.js';
import type { BotRecord } from '../records/bot-records.js';
import { records } from '../records/records.js';
import { readPages } from '../store-access/read-pages.js';
import { botKeys } from '../store-keys/bot-keys.js';

export type BotHome = BotRecord & { readonly groupId: string };

/** All bots of the service, each with its home group. */
export async function* botHomes(store: Store): AsyncGenerator<BotHome> {
  for await (const { entries } of readPages(store, botKeys.bots(), 500))
    for (const { key, value } of entries) {
      const bot = records.bot.decode(value);
      if (!bot.external) yield { ...bot, groupId: String(decodeKey(key)[3]) };
    }
}

export async function findBotHome(store: Store, accountId: string): Promise<BotHome | undefined> {
  for await (const bot of botHomes(store)) if (bot.accountId === accountId) return bot;
  return undefined;
}
