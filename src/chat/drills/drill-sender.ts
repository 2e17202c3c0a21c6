import { drillLimits } from '../../model/drill.js';
import type { ChatContext } from '../context/chat-context.js';
import { confirmedTime } from '../context/confirmed-time.js';
import { findProfile } from '../people/account-lookup.js';
import type { DrillRecord, DrillResultRecord } from '../records/drill-records.js';
import { records } from '../records/records.js';
import { clearRange } from '../store-access/clear-range.js';
import { importUnfinished } from '../store-access/import-state.js';
import { readRecord } from '../store-access/optimistic.js';
import { readPages } from '../store-access/read-pages.js';
import { drillKeys } from '../store-keys/drill-keys.js';
import type { CheckPush } from './check-push.js';
import { listAudience } from './drill-audience.js';
import { readDrills, updateRow } from './drill-rows.js';

const day = 24 * 3_600_000;

/** Milliseconds for which a push service that does not respond is tried again. */
const retryPeriod = 15 * 60_000;

/** Starts scheduled drills, pushes drills, and deletes old ones. The next leader can repeat every step. */
export class DrillSender {
  constructor(
    private readonly context: ChatContext,
    private readonly push: CheckPush,
  ) {}

  async round(isWanted: () => boolean = () => true): Promise<void> {
    const { store } = this.context;
    await this.startScheduled();
    const drills = await readDrills(store);
    for (const drill of drills.slice(0, drillLimits.kept))
      if (drill.state !== 'sent') await this.send(drill, isWanted);
    for (const { id } of drills.slice(drillLimits.kept)) {
      await clearRange(store, drillKeys.results(id), () => undefined);
      await store.commit({
        reserve: true,
        checks: [],
        writes: [{ type: 'delete', key: drillKeys.drill(id) }],
      });
    }
  }

  /** One commit starts the drill and moves the schedule past all missed times. */
  private async startScheduled(): Promise<void> {
    const { store } = this.context;
    const key = drillKeys.schedule();
    const stored = await readRecord(store, key, records.drillSchedule);
    const now = Math.floor(confirmedTime(this.context));
    if (!stored || now < stored.record.nextTime || (await importUnfinished(store))) return;
    const { nextTime, intervalDays, ...audience } = stored.record;
    const interval = intervalDays * day;
    // Rounding keeps the next drill at least half an interval from a late one.
    const following = nextTime + (Math.round((now - nextTime) / interval) + 1) * interval;
    const id = `scheduled-${nextTime}`;
    const value = records.drill.encode({ ...audience, id, createTime: now, state: 'listing' });
    await store.commit({
      checks: [{ key, revision: stored.revision }],
      writes: [
        { type: 'put', key: drillKeys.drill(id), value },
        interval === 0
          ? { type: 'delete', key }
          : {
              type: 'put',
              key,
              value: records.drillSchedule.encode({ ...stored.record, nextTime: following }),
            },
      ],
    });
  }

  private async send(drill: DrillRecord, isWanted: () => boolean): Promise<void> {
    const { store } = this.context;
    await listAudience(store, drill);
    if (confirmedTime(this.context) < drill.createTime + drillLimits.answerPeriod) {
      let isDone = true;
      for await (const { entries } of readPages(store, drillKeys.results(drill.id), 100)) {
        if (!isWanted()) return;
        const done = await Promise.all(
          entries.map(async ({ value }) => this.sendTo(drill, records.drillResult.decode(value))),
        );
        isDone &&= done.every(Boolean);
      }
      if (!isDone) return;
    }
    await updateRow(store, drillKeys.drill(drill.id), records.drill, () => ({ state: 'sent' as const }));
  }

  /** False if the person has to be tried again. */
  private async sendTo(drill: DrillRecord, result: DrillResultRecord): Promise<boolean> {
    const isRetry =
      result.reach === 'unreachable' &&
      result.answerTime === null &&
      confirmedTime(this.context) < drill.createTime + retryPeriod;
    if (result.reach !== 'pending' && !isRetry) return true;
    if (!(await findProfile(this.context.store, result.accountId))) {
      // The account's deletion may have come before this row was written.
      const key = drillKeys.result(drill.id, result.accountId);
      await this.context.store.commit({ reserve: true, checks: [], writes: [{ type: 'delete', key }] });
      return true;
    }
    const reach = await this.push.drill(result.accountId, drill);
    if (reach !== result.reach)
      await updateRow(
        this.context.store,
        drillKeys.result(drill.id, result.accountId),
        records.drillResult,
        () => ({ reach }),
      );
    return reach !== 'unreachable';
  }
}
