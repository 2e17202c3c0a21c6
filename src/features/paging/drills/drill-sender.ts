import type { ChatContext } from '../../../chat/context/chat-context.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import { clearRange } from '../../../chat/store-access/clear-range.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { deleteRows, tryTransact } from '../../../chat/store-access/transaction.js';
import { drillLimits } from '../../../model/drill.js';
import { day } from '../../../platform/time/durations.js';
import { listAudience } from './drill-audience.js';
import type { DrillChannels } from './drill-channels.js';
import { readDrills, updateRow } from './drill-rows.js';
import { DrillRun } from './drill-run.js';
import { drillTables } from './tables.js';
import type { DrillRecord } from './tables.js';

/** Starts scheduled drills, sends drills, and deletes old ones. The next leader can repeat every step. */
export class DrillSender {
  private readonly runs = new Map<string, DrillRun>();
  /** Emails can queue for minutes, so no round waits for them. By the drill's id. */
  private readonly mailing = new Map<string, Promise<void>>();
  private readonly closing = new AbortController();

  constructor(
    private readonly context: ChatContext,
    private readonly channels: DrillChannels,
  ) {}

  /** Milliseconds until the next retry. Infinity: none is ahead. */
  get retryDelay(): number {
    const delays = [...this.runs.values()].map(({ retryTime }) => retryTime - this.context.now());
    return Math.min(...delays.filter((delay) => delay > 0));
  }

  async round(isWanted: () => boolean = () => true): Promise<void> {
    const { store } = this.context;
    await this.startScheduled();
    const drills = await readDrills(store);
    const open = drills.slice(0, drillLimits.kept).filter(({ state }) => state !== 'sent');
    for (const id of this.runs.keys()) if (!open.some((drill) => drill.id === id)) this.runs.delete(id);
    // Sessions are restored last, so an earlier attempt would find no device.
    if (open.length > 0 && (await importUnfinished(store))) return;
    for (const drill of open) await this.send(drill, isWanted);
    for (const { id } of drills.slice(drillLimits.kept)) {
      await clearRange(store, drillTables.result.range(id));
      await clearRange(store, drillTables.delivery.range(id));
      await deleteRows(store, [drillTables.drill.at(id)]);
    }
  }

  /** Waits for the emails that are under way. */
  async settled(): Promise<void> {
    await Promise.all(this.mailing.values());
  }

  async close(): Promise<void> {
    this.closing.abort();
    await this.settled();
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

  private async send(drill: DrillRecord, isWanted: () => boolean): Promise<void> {
    const { store } = this.context;
    await listAudience(store, drill);
    if (confirmedTime(this.context) < drill.createTime + drillLimits.answerPeriod) {
      const run = this.runs.get(drill.id) ?? new DrillRun(this.context, this.channels, drill);
      this.runs.set(drill.id, run);
      if (drill.email && !this.mailing.has(drill.id) && isWanted())
        this.mailing.set(
          drill.id,
          run
            .advance('email', isWanted, this.closing.signal)
            .catch((error: unknown) => {
              if (isWanted())
                this.context.logger.warn({ err: error }, "could not send a drill's emails; will retry");
            })
            .finally(() => this.mailing.delete(drill.id)),
        );
      await run.advance('push', isWanted, this.closing.signal);
      await run.silenceAnswered();
      if (!run.isOver) return;
    }
    await updateRow(store, drillTables.drill.at(drill.id), () => ({ state: 'sent' as const }));
  }
}
