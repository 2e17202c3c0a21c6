import type { Core } from '../../../chat/chat-host.js';
import { lruCache } from '../../../chat/concurrency/lru-cache.js';
import type { Time } from '../../../chat/context/types.js';
import { isRefusal } from '../../../chat/errors/chat-error.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import { heartbeatLimits } from '../../../model/content/monitors.js';
import { deadlineOf, isExcusable } from './heartbeat-rules.js';
import type { HeartbeatSender } from './heartbeat-sender.js';
import type { StoredMonitor } from './heartbeats.js';
import { isPassing } from '../alerts/is-passing.js';
import { excuseText } from './monitor-texts.js';

type Dependencies = Pick<Core, 'context' | 'messages'> & { readonly sender: HeartbeatSender };

/**
 * Tells a channel that Holdfast's downtime has excused missed calls. The first excuse after a downtime posts one message,
 * which also names the channel's monitors whose deadlines are still to come.
 */
export class ExcuseReports {
  /** The latest report of each channel. */
  private readonly latest = lruCache<string, { readonly upSince: Time; readonly done: Promise<void> }>(
    heartbeatLimits.perWorkspace,
  );

  constructor(private readonly parts: Dependencies) {}

  /** Call this before the excuse is stored. Safe to repeat on any node. `all`: the workspace's monitors. */
  async report(monitor: StoredMonitor, upSince: Time, all: () => readonly StoredMonitor[]): Promise<void> {
    const { id, groupId } = monitor;
    const known = this.latest.get(groupId);
    if (known?.upSince === upSince) return known.done;
    const others = all().filter(
      (one) => one.groupId === groupId && one.id !== id && isExcusable(one, upSince),
    );
    const done = this.post(monitor, others, upSince).catch((err: unknown) => {
      if (!isPassing(err))
        return this.parts.context.logger.warn({ err }, 'an excused heartbeat could not be reported');
      this.latest.delete(groupId);
      throw err;
    });
    this.latest.set(groupId, { upSince, done });
    return done;
  }

  private async post(monitor: StoredMonitor, others: readonly StoredMonitor[], upSince: Time): Promise<void> {
    const { context, messages, sender } = this.parts;
    const { groupId, botId } = monitor;
    const { bot } = await sender.inspect(groupId, botId);
    if (!bot) return;
    const monitors = [monitor, ...others].sort(
      (one, other) => (deadlineOf(one) ?? 0) - (deadlineOf(other) ?? 0) || (one.id < other.id ? -1 : 1),
    );
    // Each node has its own `upSince`. The monitor that is excused last identifies the report for the next leader too.
    const last = monitors.at(-1) ?? monitor;
    const head = await readRow(context.store, tables.groupHead.at(groupId));
    try {
      await messages.send(bot, {
        target: { conversationId: groupId },
        text: excuseText(
          monitors.map(({ name }) => name),
          upSince,
        ),
        clientMessageId: `excused:${last.id}:${deadlineOf(last) ?? 0}`,
        // As in `announce`: older messages may be out of reach.
        knownSeq: Math.max(0, (head?.record.seq ?? 0) - 100),
      });
    } catch (error) {
      if (!isRefusal(error, 'CLIENT_MESSAGE_ID_REUSED')) throw error;
    }
  }
}
