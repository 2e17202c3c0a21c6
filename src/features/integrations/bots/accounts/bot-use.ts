import { lruCache } from '../../../../chat/concurrency/lru-cache.js';
import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { findProfile } from '../../../../chat/people/account-lookup.js';
import { tryTransact } from '../../../../chat/store-access/transaction.js';
import { tables } from '../../../../chat/tables/tables.js';
import { botTables } from '../tables.js';

/** Milliseconds between a node's writes for one bot. */
const interval = 3_600_000;

/** Notes in the background when bots last used a token. */
export class BotUse {
  private readonly noted = lruCache<string, number>(10_000);

  constructor(private readonly context: ChatContext) {}

  note(botId: string): void {
    const { elapsed, logger } = this.context;
    if (elapsed() - (this.noted.get(botId) ?? -Infinity) < interval) return;
    this.noted.set(botId, elapsed());
    void this.write(botId).catch((err: unknown) =>
      logger.info({ err }, 'could not record when a bot was last used'),
    );
  }

  private async write(botId: string): Promise<void> {
    const { store, now } = this.context;
    const profile = await findProfile(store, botId);
    if (!profile) return;
    await tryTransact(store, (tx) => {
      tx.check(tables.profile.at(botId), profile);
      tx.put(botTables.lastUse.at(botId), { time: now() });
    });
  }
}
