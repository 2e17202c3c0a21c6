import { lruCache } from '../../../chat/concurrency/lru-cache.js';
import { RateLimit } from '../../../chat/concurrency/rate-limit.js';
import { Semaphore } from '../../../chat/concurrency/semaphore.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { unknownToken } from '../../../chat/store-access/import-state.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { heartbeatLimits } from '../../../model/content/monitors.js';
import { afterCall, afterLateCall, isDown, type HeartbeatCall } from './heartbeat-rules.js';
import { parseHeartbeatToken } from './heartbeat-token.js';
import type { StoredMonitor } from './heartbeats.js';
import { monitorReasons } from './reasons.js';
import { monitorTables, putMonitor, type HeartbeatRecord } from './tables.js';

/** Of each monitor on each node. A job that flaps faster stays down, so it costs few writes and messages. */
const recoveries = { burst: 10, perMinute: 1 };
/** Further starts aren't stored, because each one costs two writes. A job with the shortest period stays below this. */
const starts = { burst: 10, perMinute: 12 };

/** Takes the calls to monitors. */
export class HeartbeatCalls {
  /** By monitor. In turn, a flood's first call is stored, and the others find that they add nothing. */
  private readonly turns = lruCache<string, Semaphore>(heartbeatLimits.perWorkspace);
  private readonly recoveries: RateLimit;
  private readonly starts: RateLimit;

  constructor(private readonly context: ChatContext) {
    this.recoveries = new RateLimit(recoveries, context.elapsed);
    this.starts = new RateLimit(starts, context.elapsed);
  }

  /** The monitor of a secret URL. Throws HEARTBEAT_NOT_FOUND. */
  async authenticate(token: string): Promise<StoredMonitor> {
    const { store } = this.context;
    const { id = '', secretHash = '' } = parseHeartbeatToken(token) ?? {};
    const row = id === '' ? undefined : await readRow(store, monitorTables.heartbeat.at(id));
    if (id !== '' && !row) throw unknownToken(this.context, monitorReasons.HEARTBEAT_NOT_FOUND);
    const found = withSecret(row?.record, secretHash);
    if ((await readRow(store, tables.groupHead.at(found.groupId)))?.record.closed)
      throw new ChatError(monitorReasons.HEARTBEAT_NOT_FOUND);
    return { ...found, id };
  }

  /**
   * Resolves once the call is stored. `found`: as this request has read it. `refusedTime`: of a call that is stored late.
   * Throws HEARTBEAT_NOT_FOUND or BOT_TOO_FAST.
   */
  async take(found: StoredMonitor, call: HeartbeatCall, refusedTime?: Time): Promise<void> {
    const { store, now } = this.context;
    const { id, secretHash } = found;
    const apply = (monitor: HeartbeatRecord): HeartbeatRecord | undefined =>
      refusedTime === undefined
        ? afterCall(monitor, now(), call)
        : afterLateCall(monitor, refusedTime, now(), call);
    if (!apply(found)) return;
    if (call.kind === 'started') {
      if (this.starts.delay(id) > 0) return;
      this.starts.take(id);
    }
    const turn = this.turns.get(id) ?? new Semaphore(1);
    this.turns.set(id, turn);
    await turn.run(async () => {
      const hasRecovered = await transact(store, async (tx) => {
        const before = withSecret((await tx.readRow(monitorTables.heartbeat.at(id)))?.record, secretHash);
        const after = apply(before);
        if (!after) return false;
        const recovers = isDown(before) && !isDown(after);
        const retryDelay = recovers ? Math.ceil(this.recoveries.delay(id)) : 0;
        if (retryDelay > 0) throw new ChatError('BOT_TOO_FAST', { retryDelay });
        putMonitor(tx, id, before, after);
        return recovers;
      });
      if (hasRecovered) this.recoveries.take(id);
    });
  }
}

function withSecret(monitor: HeartbeatRecord | undefined, secretHash: string): HeartbeatRecord {
  if (monitor?.secretHash === secretHash && monitor.state !== 'deleted') return monitor;
  throw new ChatError(monitorReasons.HEARTBEAT_NOT_FOUND);
}
