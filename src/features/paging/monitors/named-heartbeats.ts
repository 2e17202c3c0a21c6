import type { Core } from '../../../chat/chat-host.js';
import { lruCache } from '../../../chat/concurrency/lru-cache.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { assertNotSilenced } from '../../../chat/people/restrictions.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { heartbeatLimits } from '../../../model/content/monitors.js';
import type { BotGuard } from '../../integrations/bots/accounts/bot-guard.js';
import type { Notices } from '../notices/notices.js';
import { readMonitors, type StoredMonitor } from './heartbeats.js';
import { monitorReasons } from './reasons.js';
import { monitorTables, type HeartbeatRecord } from './tables.js';

type Dependencies = Pick<Core, 'context' | 'accesses'> & {
  readonly notices: Notices;
  readonly botGuard: Pick<BotGuard, 'count'>;
};

/** Finds monitors for senders that have a bot's token and a name, as in Opsgenie, instead of a secret URL. */
export class NamedHeartbeats {
  /** IDs by channel and name, so that a call reads one monitor instead of all. */
  private readonly ids = lruCache<string, string>(heartbeatLimits.perWorkspace);

  constructor(private readonly parts: Dependencies) {}

  /**
   * The monitor in the bot's home channel, ignoring case. Throws BOT_SCOPE_DENIED or BOT_TOO_FAST, or tells the channel's owners and throws
   * HEARTBEAT_NOT_FOUND.
   */
  async find(caller: Caller, name: string): Promise<StoredMonitor> {
    const { context, accesses, notices, botGuard } = this.parts;
    const { scope, homeId: groupId = '' } = caller;
    if (scope === undefined || scope === 'read' || groupId === '') throw new ChatError('BOT_SCOPE_DENIED');
    assertNotSilenced(caller);
    await accesses.require(caller, groupId);
    const key = keyOf({ groupId, name });
    const id = this.ids.get(key);
    const row = id === undefined ? undefined : await readRow(context.store, monitorTables.heartbeat.at(id));
    if (row && row.record.state !== 'deleted' && keyOf(row.record) === key)
      return { ...row.record, id: row.parts[0] };
    // Only this search is limited, because one token may call a hundred monitors every minute.
    botGuard.count(caller);
    const all = await readMonitors(context.store);
    for (const one of all) this.ids.set(keyOf(one), one.id);
    const found = all.find((one) => keyOf(one) === key);
    if (found) return found;
    // The sender believes that it is monitored, and nothing would page when it stops.
    await notices.tell(await notices.channelOwners(groupId), {
      kind: 'alert-refused',
      id: `unknown heartbeat ${caller.sessionId}`,
      conversationId: groupId,
    });
    throw new ChatError(monitorReasons.HEARTBEAT_NOT_FOUND);
  }
}

function keyOf({ groupId, name }: Pick<HeartbeatRecord, 'groupId' | 'name'>): string {
  return `${groupId} ${name.toLowerCase()}`;
}
