import { isBot } from '../../model/bots.js';
import type { Store } from '../../storage/kv/store.js';
import { ChatError } from '../errors/chat-error.js';
import { findBotHome } from '../people/bot-homes.js';
import { foldUsername } from '../people/username.js';
import { tables } from '../tables/tables.js';
import { readAll } from '../store-access/read-all.js';
import { firstSchemaWith, requireSchema } from '../store-access/schema.js';
import { decodeGroupAccess } from './access.js';
import { readEntryPages } from './conversation-entries.js';

type Party = { readonly id: string; readonly username: string };

/**
 * Decides whether a direct conversation with a bot may begin. Two bots never have one, so they cannot loop where nobody
 * sees it. Throws BOT_CONTACT_DENIED or UPGRADE_UNFINISHED.
 */
export async function requireBotContact(
  store: Store,
  callerId: string,
  parties: readonly Party[],
): Promise<void> {
  const bot = parties.find(({ username }) => isBot(username));
  if (!bot) return;
  await requireSchema(store, firstSchemaWith.sharedBots);
  const person = parties.find(({ username }) => !isBot(username));
  if (person && (await shareGroup(store, bot, person))) return;
  if (person?.id === callerId && (await findBotHome(store, bot.id))?.available) return;
  throw new ChatError('BOT_CONTACT_DENIED');
}

async function shareGroup(store: Store, bot: Party, person: Party): Promise<boolean> {
  const both = [bot, person];
  for await (const { ids } of readEntryPages(store, tables.groupEntry.range(bot.id))) {
    const rows = await readAll(
      store,
      ids.flatMap((id) => [
        { key: tables.groupHead.key(id) },
        ...both.map(({ username }) => ({ key: tables.member.key(id, foldUsername(username)) })),
      ]),
    );
    const hasBoth = (id: string, i: number): boolean =>
      both.every((one, j) => decodeGroupAccess(one.id, id, rows[3 * i + 1 + j]?.[0], rows[3 * i]?.[0]));
    if (ids.some(hasBoth)) return true;
  }
  return false;
}
