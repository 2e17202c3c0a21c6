import type { Core } from '../../../../chat/chat-host.js';
import { lruCache } from '../../../../chat/concurrency/lru-cache.js';
import { isGroupId } from '../../../../chat/context/ids.js';
import { onlyGroupOf } from '../../../../chat/context/reach.js';
import type { Caller } from '../../../../chat/context/types.js';
import { callerProfile } from '../../../../chat/people/account-lookup.js';
import { read } from '../../../../chat/store-access/read-rows.js';
import { tryTransact } from '../../../../chat/store-access/transaction.js';
import { tables } from '../../../../chat/tables/tables.js';
import { botTables } from '../tables.js';

/** Milliseconds between a node's writes for one bot and group. */
const interval = 5 * 60_000;
/** In place of a group's id. */
const allGroups = '';

/** Records which groups bots read, so that the loop guard of every node knows. */
export class BotReads {
  private readonly noted = lruCache<string, number>(10_000);
  private readonly subscribers = new Set<{ readonly bot: Caller }>();
  private refreshed = -Infinity;

  constructor(private readonly core: Pick<Core, 'context' | 'accesses'>) {}

  /** Does nothing for people. Without `groupId`, the bot has read all groups in its token's reach. Never rejects. */
  async note(bot: Caller, groupId: string = onlyGroupOf(bot) ?? allGroups): Promise<void> {
    const { store, now, elapsed, logger } = this.core.context;
    if (bot.scope === undefined || (groupId !== allGroups && !isGroupId(groupId))) return;
    const name = `${bot.accountId} ${groupId}`;
    if (elapsed() - (this.noted.get(name) ?? -Infinity) < interval) return;
    this.noted.set(name, elapsed());
    try {
      if (groupId !== allGroups) await this.core.accesses.require(bot, groupId);
      await tryTransact(store, async (tx) => {
        tx.check(tables.profile.at(bot.accountId), await callerProfile(store, bot.accountId));
        tx.put(botTables.lastRead.at(bot.accountId, groupId), { time: now() });
      });
    } catch (err) {
      this.noted.delete(name);
      logger.info({ err }, 'could not record when a bot last read a channel');
    }
  }

  /** Counts a subscription as reading until the returned function is called. */
  follow(bot: Caller): () => void {
    const subscriber = { bot };
    if (bot.scope !== undefined) this.subscribers.add(subscriber);
    void this.note(bot);
    return () => void this.subscribers.delete(subscriber);
  }

  /** Call this when a conversation has changed. Subscribers read nothing in between. */
  refresh(): void {
    const now = this.core.context.elapsed();
    if (now - this.refreshed < interval / 5) return;
    this.refreshed = now;
    for (const { bot } of this.subscribers) void this.note(bot);
  }

  /** Whether the bot may have read the group in the last `within` milliseconds. */
  async hasRead(botId: string, groupId: string, within: number): Promise<boolean> {
    const { store, now } = this.core.context;
    const rows = await read(store, [
      botTables.lastRead.at(botId, groupId),
      botTables.lastRead.at(botId, allGroups),
    ]);
    return rows.some((row) => row && now() - row.record.time < within + interval);
  }
}
