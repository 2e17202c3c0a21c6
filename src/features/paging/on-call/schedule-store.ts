import type { Core } from '../../../chat/chat-host.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { Rota } from '../../../chat/people/rota.js';
import { readAllSchedules, readRotas } from '../../../chat/people/schedule-lookup.js';
import { isTeamReservation, reserveTeamName } from '../../../chat/people/team-reservation.js';
import { Staff } from '../../../chat/service/staff.js';
import type { Actor } from '../../../chat/service/staff.js';
import { requireWhole } from '../../../chat/store-access/import-state.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { requireSchema } from '../../../chat/store-access/schema.js';
import { deleteRows, transact } from '../../../chat/store-access/transaction.js';
import type { StoredLayer } from '../../../chat/tables/schedule-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { scheduleLimits } from '../../../model/content/on-call.js';
import type { ScheduleCalendar, ScheduleSettings } from '../../../model/content/on-call.js';
import { adminTables } from '../../workspace/admin/tables.js';
import { putNotice } from './change-notices.js';
import { Coverage } from './coverage.js';
import { onCallReasons } from './reasons.js';
import { writeRota } from './schedule-changes.js';
import type { ScheduleChanges } from './schedule-changes.js';
import { accountIdOf, isAdmin } from './schedule-rights.js';
import { toRecord } from './schedule-settings.js';
import type { ScheduleViews } from './schedule-views.js';

type ScheduleStoreDependencies = Pick<Core, 'context' | 'service'> & {
  readonly changes: ScheduleChanges;
  readonly views: ScheduleViews;
};

/** Creates, edits and deletes schedules. A schedule reserves its name as a team does. */
export class ScheduleStore {
  constructor(private readonly parts: ScheduleStoreDependencies) {}

  /** The creator becomes an owner. */
  async create(actor: Actor, settings: ScheduleSettings): Promise<ScheduleCalendar> {
    const { context, service, changes, views } = this.parts;
    const { store } = context;
    const given = await toRecord(store, settings);
    const ownerIds = [...new Set([accountIdOf(actor), ...given.ownerIds])].filter(Boolean);
    if (ownerIds.length > scheduleLimits.maxOwners)
      throw new ChatError(onCallReasons.SCHEDULE_OWNERS_TOO_MANY);
    const { name } = given;
    await requireSchema(store, tables.schedule.sinceSchema);
    await requireWhole(store);
    const after = await Coverage.of(store, new Rota({ ...given, ownerIds }, []));
    const by = await changes.describe(actor);
    await this.claim(actor, name);
    const id = await reserveTeamName(context, name);
    const notice = changes.noticeOf(actor, undefined, after);
    await service.change({
      reads: [
        tables.team.at(name),
        tables.schedule.at(name),
        tables.account.at(name),
        adminTables.order.at(name),
        tables.scheduleCreator.at(name),
      ],
      adds: true,
      apply: (tx, [team, schedule, holder, order, creator]) => {
        if (team || schedule || (holder && holder.record.id !== id)) throw new ChatError('TEAM_NAME_TAKEN');
        // An admin may be releasing the name, or somebody else has claimed it meanwhile.
        if (!holder || order || creator?.record.accountId !== accountIdOf(actor))
          throw new ChatError('CONTENDED');
        writeRota(tx, name, undefined, after.rota);
        putNotice(tx, notice);
        tx.log(actor, { action: 'schedule.create', ...by, subject: name, after: summaryOf(after) });
      },
    });
    await changes.tell(notice);
    return afterCommit(async () => views.calendar(actor, after));
  }

  /** Replaces the settings, and keeps the overrides. Throws SCHEDULE_CHANGED unless the schedule has this version. */
  async update(actor: Actor, settings: ScheduleSettings, version: number): Promise<ScheduleCalendar> {
    const { context, changes, views } = this.parts;
    const { after } = await changes.change(actor, settings.name, 'mayEdit', async (before) => {
      if (before.schedule.version !== version) throw new ChatError(onCallReasons.SCHEDULE_CHANGED);
      const record = await toRecord(context.store, settings, before.schedule);
      const after = await Coverage.of(context.store, new Rota(record, before.rota.overrides));
      return {
        after,
        note: { action: 'schedule.edit', before: summaryOf(before), after: summaryOf(after) },
      } as const;
    });
    return afterCommit(async () => views.calendar(actor, after));
  }

  async delete(actor: Actor, name: string): Promise<void> {
    await this.parts.changes.change(actor, name, 'mayEdit', (before) => ({
      after: undefined,
      note: { action: 'schedule.delete', before: summaryOf(before) } as const,
    }));
  }

  /** A deleted account's turns become vacant, so that everybody else's stay in place. Idempotent. */
  async forget(accountId: string): Promise<void> {
    const { store } = this.parts.context;
    for (const { name } of await readAllSchedules(store)) {
      await transact(store, async (tx) => {
        const row = await tx.readRow(tables.schedule.at(name));
        const [before] = await readRotas(store, row ? [row.record] : [], 0);
        if (!before) return;
        const { layers, ownerIds, version } = before.schedule;
        if (![...before.participants(0), ...ownerIds].includes(accountId)) return;
        const schedule = {
          ...before.schedule,
          layers: layers.map(([ids, ...rest]): StoredLayer => [
            ids.map((id) => (id === accountId ? '' : id)),
            ...rest,
          ]),
          ownerIds: ownerIds.filter((id) => id !== accountId),
          version: version + 1,
        };
        const overrides = before.overrides.filter((one) => one.accountId !== accountId);
        writeRota(tx, name, before, new Rota(schedule, overrides));
        tx.useReserve();
      });
    }
    const creators = await readRows(store, tables.scheduleCreator.range());
    await deleteRows(
      store,
      creators.filter(({ record }) => record.accountId === accountId),
    );
  }

  /**
   * Records the creator before the name is reserved, so that they can repeat an interrupted request. Steps and scripts can
   * still use the name of a deleted team or schedule, so other members must not take over its pages.
   */
  private async claim(actor: Actor, name: string): Promise<void> {
    const { store } = this.parts.context;
    const accountId = accountIdOf(actor);
    await transact(store, async (tx) => {
      const [team, schedule, creator, staff] = await tx.read([
        tables.team.at(name),
        tables.schedule.at(name),
        tables.scheduleCreator.at(name),
        tables.staff.at(),
      ]);
      const [holder] = await read(store, [tables.account.at(name)]);
      if (team || schedule || (holder && !isTeamReservation(holder.record)))
        throw new ChatError('TEAM_NAME_TAKEN');
      if ((await store.count(tables.schedule.range())) >= scheduleLimits.maxSchedules)
        throw new ChatError(onCallReasons.SCHEDULES_TOO_MANY);
      if (creator?.record.accountId === accountId) return;
      if (!isAdmin(actor, Staff.from(staff))) {
        if (holder) throw new ChatError(onCallReasons.SCHEDULE_NAME_RESERVED);
        const all = await readRows(store, tables.scheduleCreator.range());
        if (
          all.filter(({ record }) => record.accountId === accountId).length >=
          scheduleLimits.maxNamesPerCreator
        )
          throw new ChatError(onCallReasons.SCHEDULES_TOO_MANY);
      }
      tx.put(tables.scheduleCreator.at(name), { accountId });
    });
  }
}

/** For the audit log. */
function summaryOf(coverage: Coverage): string {
  const { timeZone, layers, ownerIds } = coverage.schedule;
  const names = (ids: readonly string[]): string =>
    ids.map((id) => coverage.nameOf(id) || '-').join(', ') || '-';
  const described = layers.map(
    ([ids, start, hours, windows]) =>
      `${names(ids)} every ${hours}h from ${start}${windows.length > 0 ? ', restricted' : ''}`,
  );
  return [timeZone, `owners ${names(ownerIds)}`, ...described].join('; ').slice(0, 1_000);
}
