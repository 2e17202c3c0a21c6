import type { Caller } from '../../../chat/context/types.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import type { HeartbeatSender } from './heartbeat-sender.js';
import type { StoredMonitor } from './heartbeats.js';
import { isPassing } from '../alerts/is-passing.js';
import { downText, upText } from './monitor-texts.js';
import { absentNodes, type OtherNode } from './node-reports.js';
import { monitorTables } from './tables.js';
import type { Core } from '../../../chat/chat-host.js';
import type { Alerts } from '../alerts/alerts.js';
import type { OwnerNotices } from '../alerts/owner-notices.js';
import type { AlertEvent } from '../alerts/alert-event.js';
import type { AlertSender } from '../alerts/alert-sender.js';
import { findAlert } from '../alerts/find-alert.js';

type Dependencies = Pick<Core, 'context'> & {
  readonly alerts: Alerts;
  readonly ownerNotices: OwnerNotices;
  readonly sender: HeartbeatSender;
  readonly otherNodes: () => readonly OtherNode[];
};

/** Turns a monitor's outages into the events of an alert. Any node can repeat them without a second message. */
export class HeartbeatAlerts {
  constructor(private readonly parts: Dependencies) {}

  /** Pages for the monitor's outage, or tells the owners that it can't. Returns whether the alert is posted. */
  async open(monitor: StoredMonitor): Promise<boolean> {
    const { bot } = await this.parts.sender.inspect(monitor.groupId, monitor.botId);
    if (!bot) {
      if (monitor.report !== 'refused') await this.tellOwners(monitor);
      return false;
    }
    try {
      const absent = absentNodes(this.parts.otherNodes(), this.parts.context.now());
      await this.report(monitor, bot, 'trigger', downText(monitor, absent));
      return true;
    } catch (error) {
      if (isPassing(error)) throw error;
      this.parts.context.logger.warn({ err: error }, 'a heartbeat monitor could not post its alert');
      await this.tellOwners(monitor);
      return false;
    }
  }

  /** Marks the outage's message as resolved and ends its page, if there is one and the bot can still post. */
  async resolve(monitor: StoredMonitor): Promise<void> {
    const { bot } = await this.parts.sender.inspect(monitor.groupId, monitor.botId);
    if (bot) await this.report(monitor, bot, 'resolve', upText(monitor));
  }

  /** For a further missed beat: whether the outage's alert no longer stands, so that `open` must page or tell the owners. */
  async needsPage(monitor: StoredMonitor): Promise<boolean> {
    const { bot } = await this.parts.sender.inspect(monitor.groupId, monitor.botId);
    const alert = bot && (await this.parts.alerts.find(senderOf(monitor, bot), { event: eventOf(monitor) }));
    return !alert || alert.page === 'resolved';
  }

  /** The number of the message that pages for the monitor's outage, or that waits to. */
  async pageOf(monitor: StoredMonitor, bot: Caller): Promise<number | undefined> {
    const { row } = await findAlert(this.parts.context.store, senderOf(monitor, bot), {
      event: eventOf(monitor),
    });
    return row?.record.urgentCount ? row.record.urgentSeq : undefined;
  }

  private async report(
    monitor: StoredMonitor,
    bot: Caller,
    action: 'trigger' | 'resolve',
    text: string,
  ): Promise<void> {
    const report = { event: eventOf(monitor, action), text, plan: { page: 0 } };
    await this.parts.alerts.report(senderOf(monitor, bot), report, {
      isOutdated: async () => this.isOver(monitor),
    });
  }

  private async tellOwners({ id, groupId, outages }: StoredMonitor): Promise<void> {
    await this.parts.ownerNotices.tell({
      kind: 'monitor-unpaged',
      id: `${id} ${outages}`,
      conversationId: groupId,
    });
  }

  /** Whether another leader has finished this outage, or the next one has begun. */
  private async isOver({ id, outages }: StoredMonitor): Promise<boolean> {
    const stored = (await readRow(this.parts.context.store, monitorTables.heartbeat.at(id)))?.record;
    return stored?.outages !== outages || stored.cause === '';
  }
}

function senderOf({ id: monitorId, groupId }: StoredMonitor, caller: Caller): AlertSender {
  return { caller, groupId, monitorId };
}

/** A recovery also ends an earlier outage whose own recovery couldn't be posted, so it has no ID. */
function eventOf({ id, outages }: StoredMonitor, action: 'trigger' | 'resolve' = 'trigger'): AlertEvent {
  const ids = action === 'trigger' ? [String(outages)] : [];
  return { action, key: `heartbeat ${id}`, ids, hasUniqueIds: true, needsTrigger: true };
}
