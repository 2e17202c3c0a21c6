import type { Core } from '../../../chat/chat-host.js';
import type { Caller, Time } from '../../../chat/context/types.js';
import { urgentIn } from '../../../chat/message-log/message-content.js';
import { foldUsername } from '../../../chat/people/username.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { pageAgainTime } from '../../../chat/tables/alert-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { isBot } from '../../../model/bots.js';
import type { WindowRecord } from '../alerts/tables.js';
import { coveredUntil, isActive, isCovered } from '../alerts/window-cover.js';
import type { HeartbeatAlerts } from './heartbeat-alerts.js';
import type { HeartbeatSender } from './heartbeat-sender.js';
import { monitorTables } from './tables.js';

type Dependencies = Pick<Core, 'context' | 'urgent'> & {
  readonly sender: HeartbeatSender;
  readonly alerts: HeartbeatAlerts;
};

/**
 * Has bots snooze their ringing pages until their window ends, and postpone those that would page again. Such a page wakes by
 * itself, even if no job looks again.
 */
export class WindowSnoozes {
  constructor(private readonly parts: Dependencies) {}

  /** Also wakes the pages of windows that have ended early. Can be repeated. */
  async apply(groupId: string, windows: readonly WindowRecord[], now: Time): Promise<void> {
    const pages = await read(this.parts.context.store, [
      tables.escalation.range(groupId),
      tables.reopening.range(groupId),
    ]);
    const seqs = new Set(pages.flat().map(({ parts }) => parts[1]));
    if (seqs.size === 0) return;
    const monitors = await this.monitorsByPage(windows);
    const steps = [...seqs].map(async (seq) => this.applyTo(groupId, seq, monitors.get(seq), windows, now));
    await Promise.allSettled(steps);
    await Promise.all(steps);
  }

  private async applyTo(
    conversationId: string,
    seq: number,
    monitorId: string | undefined,
    windows: readonly WindowRecord[],
    now: Time,
  ): Promise<void> {
    const { context, urgent } = this.parts;
    const target = { conversationId, seq };
    const [message, alert] = await read(context.store, [
      tables.message.at(conversationId, seq),
      tables.alert.at(conversationId, seq),
    ]);
    const page = message && urgentIn(message.record);
    const bot = page && (await this.botNumbered(conversationId, message.record.sender));
    if (!bot) return;
    const origin = { botId: bot.accountId, monitorId };
    const until = coveredUntil(windows, origin, now);
    const isQuieted = page.snoozed === true && page.endedBy === message.record.sender;
    const againTime = pageAgainTime(page, alert?.record);
    const wakeTime = Math.max(until ?? now, againTime ?? 0);
    const waits = isQuieted || againTime !== undefined;
    // A hand-over that comes after the read above keeps ringing.
    const snooze = async (time: Time) => urgent.snoozeAtSource(bot, target, time, page.openTime ?? 0);
    if (until === undefined) {
      const hasEnded = windows.some(({ endTime }) => endTime <= now);
      if (hasEnded && waits && (page.reopenTime ?? 0) > wakeTime) await snooze(now);
      return;
    }
    // A person who escalates or hands over an alert during a window wants it to ring.
    const isReopened = windows.some((one) => isActive(one, now) && one.startTime <= (page.openTime ?? 0));
    const isWanted = isReopened && (alert?.record.requests.length ?? 0) > 0;
    if (waits ? page.reopenTime === wakeTime : page.state !== 'open' || isWanted) return;
    await snooze(until);
    // The window may have ended meanwhile, and another node may have deleted it.
    if (!(await isCovered(context, conversationId, origin))) await snooze(now);
  }

  /** Undefined for a person, and for a bot that can't act in the channel. */
  private async botNumbered(groupId: string, number: number): Promise<Caller | undefined> {
    const { context, sender } = this.parts;
    const username = (await readRow(context.store, tables.person.at(groupId, number)))?.record.username ?? '';
    if (!isBot(username)) return undefined;
    const member = (await readRow(context.store, tables.member.at(groupId, foldUsername(username))))?.record;
    return member?.number === number ? (await sender.inspect(groupId, member.accountId)).bot : undefined;
  }

  /** The IDs of the monitors that have a window of their own, by the number of their page. */
  private async monitorsByPage(windows: readonly WindowRecord[]): Promise<ReadonlyMap<number, string>> {
    const { context, alerts } = this.parts;
    const found = new Map<number, string>();
    for (const { sourceId: id } of windows.filter(({ sourceKind }) => sourceKind === 'heartbeat')) {
      const monitor = (await readRow(context.store, monitorTables.heartbeat.at(id)))?.record;
      const seq =
        monitor && (await alerts.pageOf({ ...monitor, id }, { accountId: monitor.botId, sessionId: '' }));
      if (seq !== undefined) found.set(seq, id);
    }
    return found;
  }
}
