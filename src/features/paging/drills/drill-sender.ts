import type { ChatContext } from '../../../chat/context/chat-context.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import { clearRange } from '../../../chat/store-access/clear-range.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { deleteRows, tryTransact } from '../../../chat/store-access/transaction.js';
import { drillLimits } from '../../../model/drill.js';
import { day } from '../../../platform/time/durations.js';
import type { Outbox } from '../../messaging/notifications/outbox/outbox.js';
import { listAudience } from './drill-audience.js';
import type { DrillChannels } from './drill-channels.js';
import { readDrills, updateRow } from './drill-rows.js';
import { DrillRun } from './drill-run.js';
import { drillTables, type DrillRecord } from './tables.js';

/** Starts scheduled drills, sends drills, and deletes old ones. The next leader can repeat every step. */
export class DrillSender {
  private readonly runs = new Map<string, DrillRun>();

  constructor(
    private readonly context: ChatContext,
    private readonly channels: DrillChannels,
    private readonly outbox: Outbox,
  ) {}

  async round(): Promise<void> {
    const { store } = this.context;
    await this.startScheduled();
    const drills = await readDrills(store);
    const open = drills.slice(0, drillLimits.kept).filter(({ state }) => state !== 'sent');
    for (const id of this.runs.keys()) if (!open.some((drill) => drill.id === id)) this.runs.delete(id);
    // The people of a drill may still be missing.
    if (open.length > 0 && (await importUnfinished(store))) return;
    for (const drill of open) await this.send(drill);
    for (const { id } of drills.slice(drillLimits.kept)) {
      await clearRange(store, drillTables.result.range(id));
      await clearRange(store, drillTables.delivery.range(id));
      await deleteRows(store, [drillTables.drill.at(id)]);
    }
  }

  /** One commit starts the drill and moves the schedule past all missed times. */
  private async startScheduled(): Promise<void> {
    const { store } = this.context;
    const stored = await readRow(store, drillTables.schedule.at());
    const now = Math.floor(confirmedTime(this.context));
    if (!stored || now < stored.record.nextTime || (await importUnfinished(store))) return;
    const { nextTime, intervalDays, ...audience } = stored.record;
    const interval = intervalDays * day;
    // Rounding keeps the next drill at least half an interval from a late one.
    const following = nextTime + (Math.round((now - nextTime) / interval) + 1) * interval;
    const id = `scheduled-${nextTime}`;
    await tryTransact(store, (tx) => {
      tx.check(stored, stored);
      tx.put(drillTables.drill.at(id), { ...audience, id, createTime: now, state: 'listing' });
      if (interval === 0) tx.delete(stored);
      else tx.put(stored, { ...stored.record, nextTime: following });
    });
  }

  private async send(drill: DrillRecord): Promise<void> {
    const { context, channels, outbox } = this;
    const { store } = context;
    await listAudience(store, drill);
    if (confirmedTime(this.context) < drill.createTime + drillLimits.answerPeriod) {
      const run = this.runs.get(drill.id) ?? new DrillRun({ context, channels, outbox }, drill);
      this.runs.set(drill.id, run);
      run.advance('push');
      if (drill.email) run.advance('email');
      await run.silenceAnswered();
      if (!run.isOver) return;
    }
    await updateRow(store, drillTables.drill.at(drill.id), () => ({ state: 'sent' as const }));
  }
}
