import { lruCache } from '../../../chat/concurrency/lru-cache.js';
import { RateLimit } from '../../../chat/concurrency/rate-limit.js';
import { Semaphore } from '../../../chat/concurrency/semaphore.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { heartbeatLimits } from '../../../model/content/monitors.js';
import { afterCall, isDown } from './heartbeat-rules.js';
import { parseHeartbeatToken } from './heartbeat-token.js';
import { monitorReasons } from './reasons.js';
import { monitorTables } from './tables.js';
import type { HeartbeatRecord } from './tables.js';

/** Of each monitor on each node. A job that flaps faster stays down, so it costs few writes and messages. */
const recoveries = { burst: 10, perMinute: 1 };

/** Takes the calls to monitors' secret URLs. */
export class HeartbeatCalls {
  /** By monitor. In turn, a flood's first call is stored, and the others find that they add nothing. */
  private readonly turns = lruCache<string, Semaphore>(heartbeatLimits.perWorkspace);
  private readonly recoveries: RateLimit;

  constructor(private readonly context: ChatContext) {
    this.recoveries = new RateLimit(recoveries, context.elapsed);
  }

  /** Resolves once the call is stored. `read` is called only for a valid token. Throws HEARTBEAT_NOT_FOUND or BOT_TOO_FAST. */
  async take(token: string, read: () => 'alive' | 'failed' | 'ignored'): Promise<void> {
    const { store, now } = this.context;
    const { id = '', secretHash } = parseHeartbeatToken(token) ?? {};
    const place = monitorTables.heartbeat.at(id);
    const valid = (monitor: HeartbeatRecord | undefined): HeartbeatRecord => {
      if (monitor && monitor.secretHash === secretHash && monitor.state !== 'deleted') return monitor;
      throw new ChatError(monitorReasons.HEARTBEAT_NOT_FOUND);
    };
    const found = valid(id === '' ? undefined : (await readRow(store, place))?.record);
    if ((await readRow(store, tables.groupHead.at(found.groupId)))?.record.closed)
      throw new ChatError(monitorReasons.HEARTBEAT_NOT_FOUND);
    const call = read();
    if (call === 'ignored' || !afterCall(found, now(), call === 'failed')) return;
    const turn = this.turns.get(id) ?? new Semaphore(1);
    this.turns.set(id, turn);
    await turn.run(async () => {
      const hasRecovered = await transact(store, async (tx) => {
        const before = valid((await tx.readRow(place))?.record);
        const after = afterCall(before, now(), call === 'failed');
        if (!after) return false;
        const recovers = isDown(before) && !isDown(after);
        const retryDelay = recovers ? Math.ceil(this.recoveries.delay(id)) : 0;
        if (retryDelay > 0) throw new ChatError('BOT_TOO_FAST', { retryDelay });
        tx.put(place, after);
        // A full store must not make every monitor page.
        tx.useReserve();
        return recovers;
      });
      if (hasRecovered) this.recoveries.take(id);
    });
  }
}
