import type { Caller } from '../../../chat/context/types.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import type { Alert } from '../alerts/alert-event.js';
import { TrackedPosts } from '../alerts/tracked-posts.js';
import type { Poster, WebhookDependencies } from '../alerts/tracked-posts.js';
import type { Notices } from '../notices/notices.js';
import type { HeartbeatSender } from './heartbeat-sender.js';
import type { StoredMonitor } from './heartbeats.js';
import { isPassing } from './is-passing.js';
import { downText, upText } from './monitor-texts.js';
import { monitorTables } from './tables.js';

type Dependencies = WebhookDependencies & { readonly notices: Notices; readonly sender: HeartbeatSender };

/** Posts outages as an incoming webhook posts alerts, so that any node can repeat a step without a second message. */
export class HeartbeatAlerts {
  private readonly tracked: TrackedPosts;

  constructor(private readonly parts: Dependencies) {
    this.tracked = new TrackedPosts(parts);
  }

  /** Pages for the monitor's outage, or tells the owners that it can't. Returns whether the alert is posted. */
  async open(monitor: StoredMonitor): Promise<boolean> {
    const { bot } = await this.parts.sender.inspect(monitor.groupId, monitor.botId);
    if (!bot) {
      if (monitor.report !== 'refused') await this.tellOwners(monitor);
      return false;
    }
    const alert = alertOf(monitor, false);
    const post = { text: downText(monitor), alert, thread: 0 };
    try {
      const seq = await this.tracked.post(this.posterOf(monitor, bot), post, { kind: 'alert', alert });
      if ((await this.pageOf(monitor, bot)) === undefined && !(await this.isOver(monitor)))
        await this.tellOwners(monitor, seq);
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
    if (!bot) return;
    const alert = alertOf(monitor, true);
    const [poster, tracking] = [this.posterOf(monitor, bot), { kind: 'alert', alert } as const];
    if ((await this.tracked.textOfOpen(poster, tracking)) !== undefined)
      await this.tracked.post(poster, { text: upText(monitor), alert, thread: 0 }, tracking);
  }

  /** For a further missed beat: whether the outage's alert no longer stands, so that `open` must page or tell the owners. */
  async needsPage(monitor: StoredMonitor): Promise<boolean> {
    const { bot } = await this.parts.sender.inspect(monitor.groupId, monitor.botId);
    const tracking = { kind: 'alert', alert: alertOf(monitor, false) } as const;
    return !bot || this.tracked.isResolvedOrForgotten(this.posterOf(monitor, bot), tracking);
  }

  /** The number of the message that pages for the monitor's outage, or that waits to. */
  async pageOf(monitor: StoredMonitor, bot: Caller): Promise<number | undefined> {
    return this.tracked.pageOf(this.posterOf(monitor, bot), {
      kind: 'alert',
      alert: alertOf(monitor, false),
    });
  }

  private async tellOwners({ id, groupId, outages }: StoredMonitor, seq?: number): Promise<void> {
    const { notices } = this.parts;
    const owners = [...(await notices.channelOwners(groupId)), ...(await notices.workspaceOwners())];
    await notices.tell(owners, {
      kind: 'monitor-unpaged',
      id: `${id} ${outages}`,
      conversationId: groupId,
      seq,
    });
  }

  private posterOf(monitor: StoredMonitor, caller: Caller): Poster {
    const { id: monitorId, groupId } = monitor;
    return {
      caller,
      groupId,
      resolves: true,
      pages: true,
      monitorId,
      isOutdated: async () => this.isOver(monitor),
    };
  }

  /** Whether another leader has finished this outage, or the next one has begun. */
  private async isOver({ id, outages }: StoredMonitor): Promise<boolean> {
    const stored = (await readRow(this.parts.context.store, monitorTables.heartbeat.at(id)))?.record;
    return stored?.outages !== outages || stored.cause === '';
  }
}

function alertOf({ id, outages }: StoredMonitor, resolved: boolean): Alert {
  const ids = resolved ? [] : [String(outages)];
  return { subject: `heartbeat ${id}`, labels: [], resolved, count: ids.length, ids };
}
