import type { ChatContext } from '../../../chat/context/chat-context.js';
import { isId } from '../../../chat/context/ids.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { staffReader } from '../../../chat/service/staff-reader.js';
import type { ServiceStore } from '../../../chat/service/service-store.js';
import type { Actor } from '../../../chat/service/staff.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { drillLimits, type DrillList, type DrillResult, type DrillSchedule } from '../../../model/drill.js';
import { day } from '../../../platform/time/durations.js';
import type { SetupStore } from '../../workspace/admin/setup-store.js';
import { readKeyReadiness } from '../../identity/encryption-keys/key-readiness.js';
import { audienceNames, listAudience, resolveAudience } from './drill-audience.js';
import { readDeliveries, readDrills } from './drill-rows.js';
import { drillReasons } from './reasons.js';
import { drillTables, type DrillRecord } from './tables.js';

const idPattern = /^[\w-]{1,64}$/;
const pageSize = 1_000;

/** What administrators do with drills. All methods throw ADMINISTRATORS_ONLY. */
export class DrillStore {
  constructor(
    private readonly context: ChatContext,
    private readonly service: ServiceStore,
    private readonly setup: SetupStore,
  ) {}

  /** Idempotent by `id`. The leader's job pushes the drill. */
  async start(actor: Actor, id: string, to: readonly string[], email = false): Promise<void> {
    const { store } = this.context;
    await this.admit(actor);
    if (!idPattern.test(id)) throw new ChatError(drillReasons.DRILL_INVALID);
    const audience = await resolveAudience(this.context, to, email);
    const place = drillTables.drill.at(id);
    const drill = await this.service.change({
      reads: [place],
      adds: true,
      apply: (tx, [known]) => {
        tx.staff.requireAdministrator(actor);
        if (known) return known.record;
        const created: DrillRecord = { ...audience, id, createTime: tx.now, state: 'listing' };
        tx.put(place, created);
        tx.log(actor, { action: 'drill.start' });
        return created;
      },
    });
    await listAudience(store, drill);
  }

  /** Undefined removes the schedule. */
  async setSchedule(actor: Actor, schedule: DrillSchedule | undefined): Promise<void> {
    await this.admit(actor);
    const record = schedule && (await this.scheduleRecord(schedule));
    const place = drillTables.schedule.at();
    await this.service.change({
      reads: [place],
      apply: (tx, [stored]) => {
        tx.staff.requireAdministrator(actor);
        if (record) tx.put(place, record);
        else if (stored) tx.delete(place);
        else return;
        tx.log(actor, { action: 'drill.schedule' });
      },
    });
  }

  async list(actor: Actor): Promise<DrillList> {
    const { store } = this.context;
    await this.admit(actor);
    const drills = (await readDrills(store)).slice(0, drillLimits.kept);
    const stored = (await readRow(store, drillTables.schedule.at()))?.record;
    const to = stored && (await audienceNames(store, stored));
    return {
      drills,
      schedule: stored &&
        to && {
          to,
          nextTime: stored.nextTime,
          intervalDays: stored.intervalDays,
          email: stored.email === true,
        },
    };
  }

  async results(
    actor: Actor,
    id: string,
    pageToken = '',
  ): Promise<{ readonly results: readonly DrillResult[]; readonly nextPageToken: string }> {
    const { store } = this.context;
    await this.admit(actor);
    if (!idPattern.test(id) || !(await readRow(store, drillTables.drill.at(id))))
      throw new ChatError(drillReasons.DRILL_NOT_FOUND);
    if (pageToken !== '' && !isId(pageToken)) throw new ChatError('PAGE_TOKEN_INVALID');
    const last = pageToken === '' ? undefined : drillTables.result.at(id, pageToken);
    const [rows] = await read(store, [drillTables.result.range(id).after(last).first(pageSize)]);
    const results = rows.map(({ record }) => record);
    const deliveries = await readDeliveries(store, id, results);
    const accountIds = results.map(({ accountId }) => accountId);
    const readiness = await readKeyReadiness(this.context, this.setup, accountIds);
    return {
      results: results.map((one) => {
        const encryption = readiness.get(one.accountId);
        return { ...one, deliveries: deliveries.get(one.accountId) ?? [], ...(encryption && { encryption }) };
      }),
      nextPageToken: results[pageSize - 1]?.accountId ?? '',
    };
  }

  private async scheduleRecord({ to, nextTime, intervalDays, email }: DrillSchedule) {
    const daysAhead = (nextTime - this.context.now()) / day;
    if (daysAhead <= 0 || daysAhead > drillLimits.intervalDays + 1 || intervalDays > drillLimits.intervalDays)
      throw new ChatError(drillReasons.DRILL_INVALID);
    return {
      ...(await resolveAudience(this.context, to, email === true)),
      nextTime,
      intervalDays,
    };
  }

  private async admit(actor: Actor): Promise<void> {
    await staffReader(this.context.store, actor).read([]);
  }
}
