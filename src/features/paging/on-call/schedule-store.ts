import { isDeepStrictEqual } from 'node:util';
import type { Core } from '../../../chat/chat-host.js';
import { isoTime } from '../../../chat/context/iso-time.js';
import type { Time } from '../../../chat/context/types.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { Rota } from '../../../chat/people/rota.js';
import { readAllSchedules, readRotas } from '../../../chat/people/schedule-lookup.js';
import { isTeamReservation, reserveTeamName } from '../../../chat/people/team-reservation.js';
import { Staff, type Actor } from '../../../chat/service/staff.js';
import { requireWhole } from '../../../chat/store-access/import-state.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { deleteRows, transact } from '../../../chat/store-access/transaction.js';
import { recordAt, type StoredLayer } from '../../../chat/tables/schedule-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import {
  scheduleLimits,
  type EditTiming,
  type ScheduleCalendar,
  type ScheduleSettings,
} from '../../../model/content/on-call.js';
import { adminTables } from '../../workspace/admin/tables.js';
import { putNotice } from './change-notices.js';
import { Coverage, periodsFrom } from './coverage.js';
import { partBefore } from './overrides.js';
import { onCallReasons } from './reasons.js';
import { writeRota, type ScheduleChanges } from './schedule-changes.js';
import { editOf } from './schedule-edit.js';
import { closePast, putSeenRoster, readSeenRoster, rosterOf } from './schedule-history.js';
import { accountIdOf, isAdmin } from './schedule-rights.js';
import { toRecord } from './schedule-settings.js';
import type { ScheduleViews } from './schedule-views.js';
import { onCallTables } from './tables.js';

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
    await requireWhole(store);
    const after = await Coverage.of(store, new Rota({ ...given, ownerIds }, []));
    const by = await changes.describe(actor);
    await this.claim(actor, name);
    const id = await reserveTeamName(context, name, { renews: true });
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
        putSeenRoster(tx, after);
        putNotice(tx, notice);
        tx.log(actor, { action: 'schedule.create', ...by, subject: name, after: summaryOf(after, tx.now) });
      },
    });
    await changes.tell(notice);
    return afterCommit(async () => views.calendar(actor, after));
  }

  /** Replaces the settings, and keeps the overrides. Throws SCHEDULE_CHANGED unless the schedule has this version. */
  async update(
    actor: Actor,
    settings: ScheduleSettings,
    version: number,
    timing: EditTiming = {},
  ): Promise<ScheduleCalendar> {
    const { context, changes, views } = this.parts;
    const { after } = await changes.change(actor, settings.name, 'mayEdit', async (before, now) => {
      const current = recordAt(before.schedule, now);
      if (current.version !== version) throw new ChatError(onCallReasons.SCHEDULE_CHANGED);
      const { after, changeTimes, conflicts } = await editOf(context, before, settings, timing, now);
      if (conflicts) throw new ChatError(onCallReasons.SCHEDULE_CHANGE_PLANNED);
      return {
        after,
        periods: periodsFrom(changeTimes),
        seesRoster: true,
        note: { action: 'schedule.edit', before: summaryOf(before, now), after: summaryOf(after, now) },
      } as const;
    });
    return afterCommit(async () => views.calendar(actor, after));
  }

  async delete(actor: Actor, name: string): Promise<void> {
    await this.parts.changes.change(actor, name, 'mayEdit', (before, now) => ({
      after: undefined,
      note: { action: 'schedule.delete', before: summaryOf(before, now) } as const,
    }));
  }

  /** Adds to the history if the schedule's accounts or teams have changed since they were last seen. Idempotent. */
  async recordRoster(name: string): Promise<void> {
    const { context } = this.parts;
    const { store } = context;
    await transact(store, async (tx) => {
      const [row, seenRow] = await tx.read([tables.schedule.at(name), onCallTables.seenRoster.at(name)]);
      if (!row) return;
      const [before, seen] = [await Coverage.read(store, row.record), seenRow?.record.roster];
      if (isDeepStrictEqual(seen, rosterOf(before))) return;
      tx.useReserve();
      if (seen === undefined) return putSeenRoster(tx, before);
      const after = closePast(context, before, { now: context.now(), seen, changesSettings: false });
      writeRota(tx, name, before.rota, after);
      putSeenRoster(tx, await Coverage.of(store, after));
    });
  }

  /** A deleted account's turns become vacant, so that everybody else's stay in place. Past shifts keep its id. Idempotent. */
  async forget(accountId: string): Promise<void> {
    const { context } = this.parts;
    const { store } = context;
    const vacate = (layers: readonly StoredLayer[]): readonly StoredLayer[] =>
      layers.map(([entries, ...rest]) => [entries.map((id) => (id === accountId ? '' : id)), ...rest]);
    for (const { name } of await readAllSchedules(store)) {
      await transact(store, async (tx) => {
        const row = await tx.readRow(tables.schedule.at(name));
        const now = context.now();
        const [rota] = await readRotas(store, row ? [row.record] : [], now);
        if (!rota) return;
        const { layers, ownerIds, planned, ...rest } = recordAt(rota.schedule, now);
        const hasTurns = layers.some(([entries]) => entries.includes(accountId));
        const others = [...ownerIds, ...(planned?.[2] ?? []).flatMap(([entries]) => entries)];
        if (!hasTurns && ![...others, ...rota.overrides.map((one) => one.accountId)].includes(accountId))
          return;
        const before = await Coverage.read(store, rota.schedule);
        const seen = await readSeenRoster(store, name);
        const past = closePast(context, before, { now, seen, changesSettings: hasTurns });
        const after = past.with({
          schedule: {
            ...rest,
            layers: vacate(layers),
            ownerIds: ownerIds.filter((id) => id !== accountId),
            version: rest.version + 1,
            planned: planned && [planned[0], planned[1], vacate(planned[2])],
          },
          overrides: past.overrides.flatMap((one) =>
            one.accountId === accountId ? partBefore(one, now) : one,
          ),
        });
        writeRota(tx, name, before.rota, after);
        putSeenRoster(tx, await Coverage.of(store, after));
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

/** For the audit log. A planned change comes first, because the text is cut. */
function summaryOf(coverage: Coverage, now: Time): string {
  const { timeZone, layers, ownerIds, planned } = recordAt(coverage.schedule, now);
  const names = (entries: readonly string[]): string =>
    entries.map((entry) => coverage.nameOfEntry(entry) || '-').join(', ') || '-';
  const describe = ([entries, start, hours, windows, options]: StoredLayer): string => {
    const [from, end, alongside, skips] = options ?? [];
    const notes = [
      windows.length > 0 && 'restricted',
      from && `applies from ${from}`,
      end && `ends ${end}`,
      alongside && 'alongside',
      skips && 'skips uncovered turns',
    ];
    return [`${names(entries)} every ${hours}h from ${start}`, ...notes.filter(Boolean)].join(', ');
  };
  const plan = planned ? [`from ${isoTime(planned[0])}: ${planned[1]}`, ...planned[2].map(describe)] : [];
  const present = [`${planned ? 'until then: ' : ''}${timeZone}`, `owners ${names(ownerIds)}`];
  return [...plan, ...present, ...layers.map(describe)].join('; ').slice(0, 1_000);
}
