import { isBot } from '../../model/bots.js';
import type { Store } from '../../storage/kv/store.js';
import { ChatError } from '../errors/chat-error.js';
import { findBotHome } from '../people/bot-homes.js';
import { foldUsername } from '../people/username.js';
import { read } from '../store-access/read-rows.js';
import { tables } from '../tables/tables.js';
import { decodeGroupAccess } from './access.js';
import { readEntryPages } from './conversation-entries.js';

type Party = { readonly id: string; readonly username: string };

/**
 * Decides whether a direct conversation with a bot may begin. Two bots never have one, so they cannot loop where nobody
 * sees it. Throws BOT_CONTACT_DENIED.
 */
export async function requireBotContact(
  store: Store,
  callerId: string,
  parties: readonly Party[],
): Promise<void> {
  const bot = parties.find(({ username }) => isBot(username));
  if (!bot) return;
  const person = parties.find(({ username }) => !isBot(username));
  if (person && (await shareGroup(store, bot, person))) return;
  if (person?.id === callerId && (await findBotHome(store, bot.id))?.available) return;
  throw new ChatError('BOT_CONTACT_DENIED');
}

async function shareGroup(store: Store, bot: Party, person: Party): Promise<boolean> {
  const membersIn = (id: string) =>
    [bot, person].map(({ username }) => tables.member.at(id, foldUsername(username)));
  for await (const { ids } of readEntryPages(store, tables.groupEntry.range(bot.id))) {
    const rows = await read(
      store,
      ids.map((id) => [tables.groupHead.at(id), membersIn(id)] as const),
    );
    for (const [i, [head, [ofBot, ofPerson]]] of rows.entries()) {
      const id = ids[i] ?? '';
      if (decodeGroupAccess(bot.id, id, ofBot, head) && decodeGroupAccess(person.id, id, ofPerson, head))
        return true;
    }
  }
  return false;
}
