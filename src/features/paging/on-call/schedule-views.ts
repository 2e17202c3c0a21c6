import type { Core } from '../../../chat/chat-host.js';
import { yieldToEventLoop } from '../../../chat/concurrency/yield-to-event-loop.js';
import type { Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { Rota } from '../../../chat/people/rota.js';
import { readAllSchedules } from '../../../chat/people/schedule-lookup.js';
import { checkedTeamName } from '../../../chat/people/team-lookup.js';
import { readStaff, type Actor } from '../../../chat/service/staff.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { recordAt, teamOfEntry, type StoredLayer } from '../../../chat/tables/schedule-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import {
  scheduleLimits,
  type EditTiming,
  type OnCall,
  type Schedule,
  type ScheduleCalendar,
  type SchedulePreview,
  type ScheduleSettings,
} from '../../../model/content/on-call.js';
import { day } from '../../../platform/time/durations.js';
import type { Reachability } from '../escalation/reachability.js';
import { Coverage, changesBetween, periodsFrom } from './coverage.js';
import { onCallReasons } from './reasons.js';
import { editOf } from './schedule-edit.js';
import { readWithPast } from './schedule-history.js';
import { accountIdOf, isAdmin, rightsOf } from './schedule-rights.js';
import { requireSchedule, toRecord } from './schedule-settings.js';
import { findWarnings } from './schedule-warnings.js';
import { fromStoredLayer } from './stored-layer.js';

/** Default: from now, for two weeks. */
export type Period = { readonly start?: Time | undefined; readonly end?: Time | undefined };

const longest = scheduleLimits.maxPeriodDays * day;
const longestListed = 31 * day;
/** Shifts and gaps after which a list has no further calendar. The largest schedules together have millions. */
const maxListed = 20_000;
const [earliest, latest] = [Date.UTC(2000, 0), Date.UTC(2100, 0)];

/** Shows schedules to members and operators. */
export class ScheduleViews {
  constructor(private readonly parts: Pick<Core, 'context'> & { readonly reachability: Reachability }) {}

  /** Ordered by name. */
  async list(actor: Actor): Promise<{ readonly schedules: readonly Schedule[]; readonly now: Time }> {
    const now = this.parts.context.now();
    return { schedules: await this.mapAll(async (coverage) => this.describe(actor, coverage, now)), now };
  }

  /** Ordered by name. `schedules`: the last ones, whose shifts don't fit. Throws SCHEDULE_PERIOD_INVALID. */
  async listCalendars(
    actor: Actor,
    period: Period,
  ): Promise<{
    readonly calendars: readonly ScheduleCalendar[];
    readonly schedules: readonly Schedule[];
    readonly now: Time;
  }> {
    const now = this.parts.context.now();
    const { start = now, end = start + scheduleLimits.warningDays * day } = period;
    requirePeriod(start, end, longestListed);
    let room = maxListed;
    const views = await this.mapAll(async (coverage) => {
      if (room <= 0) return this.describe(actor, coverage, now);
      const calendar = await this.calendar(actor, coverage, { start, end });
      room -= calendar.shifts.length + calendar.gaps.length;
      return calendar;
    });
    return {
      calendars: views.filter((one) => 'shifts' in one),
      schedules: views.filter((one): one is Schedule => !('shifts' in one)),
      now,
    };
  }

  /** Throws SCHEDULE_NOT_FOUND or SCHEDULE_PERIOD_INVALID. */
  async get(actor: Actor, name: string, period: Period = {}): Promise<ScheduleCalendar> {
    const { store } = this.parts.context;
    return this.calendar(
      actor,
      await readWithPast(this.parts.context, (await requireSchedule(store, name)).record),
      period,
    );
  }

  /** What saving would result in. The overrides of an existing schedule with that name apply. */
  async preview(
    actor: Actor,
    settings: ScheduleSettings,
    period: Period = {},
    timing: EditTiming = {},
  ): Promise<SchedulePreview & { readonly effectiveTime: Time }> {
    const { context } = this.parts;
    const { store } = context;
    const stored = (await readRow(store, tables.schedule.at(checkedTeamName(settings.name))))?.record;
    const before = stored && (await Coverage.read(store, stored));
    const now = context.now();
    const { after, effectiveTime, changeTimes } = before
      ? await editOf(context, before, settings, timing, now)
      : { after: await this.unsaved(actor, settings), effectiveTime: now, changeTimes: [now] };
    const calendar = await this.calendar(actor, after, period);
    const changes = [...changesBetween(before, after, periodsFrom(changeTimes))].map(([id, time]) => ({
      username: after.nameOf(id) || (before?.nameOf(id) ?? ''),
      time,
    }));
    // A preview leaves no trace, so it tells members no more about people's devices than the saved schedule does.
    const staff = await readStaff(store);
    const isInvolved = before && rightsOf(actor, staff, before.rota, calendar.now).mayOverride;
    const known = [accountIdOf(actor), ...(isInvolved ? before.rota.participants(calendar.now) : [])];
    const warnings = calendar.schedule.warnings.filter(
      (one) =>
        one.type !== 'unreachable' ||
        isAdmin(actor, staff) ||
        known.some((id) => after.nameOf(id) === one.username),
    );
    return {
      ...calendar,
      schedule: { ...calendar.schedule, warnings, version: stored ? recordAt(stored, now).version : 0 },
      affected: changes.map(({ username }) => username),
      changes,
      effectiveTime,
    };
  }

  /** Throws SCHEDULE_NOT_FOUND or SCHEDULE_PERIOD_INVALID. */
  async who(name: string, at?: Time): Promise<OnCall> {
    const { store, now } = this.parts.context;
    const { record } = await requireSchedule(store, name);
    const time = at ?? now();
    requirePeriod(time, time + 1);
    return {
      name: record.name,
      timeZone: recordAt(record, now()).timeZone,
      time,
      ...around(await readWithPast(this.parts.context, record), time),
    };
  }

  async calendar(actor: Actor, coverage: Coverage, period: Period = {}): Promise<ScheduleCalendar> {
    const now = this.parts.context.now();
    const from = period.start ?? now;
    const until = period.end ?? from + scheduleLimits.warningDays * day;
    requirePeriod(from, until);
    const overrides = coverage.rota.overrides.filter(({ end }) => end > from);
    // First, so that requests that wait for the store hold no shifts.
    const schedule = await this.describe(actor, coverage, now);
    const spans = [...coverage.spans(from, until)];
    return {
      schedule,
      shifts: spans.flatMap((span) => (span.gap ? [] : coverage.toShift(span))),
      gaps: spans.flatMap(({ start, end, gap }) => (gap ? { start, end, reason: gap } : [])),
      overrides: overrides.map((one) => coverage.toOverride(one)).sort((a, b) => a.start - b.start),
      now,
    };
  }

  /** As `ScheduleStore.create` would store it. */
  private async unsaved(actor: Actor, settings: ScheduleSettings): Promise<Coverage> {
    const { store } = this.parts.context;
    const record = await toRecord(store, settings);
    const ownerIds = [...new Set([accountIdOf(actor), ...record.ownerIds])].filter(Boolean);
    return Coverage.of(store, new Rota({ ...record, ownerIds }, []));
  }

  private async mapAll<T>(view: (coverage: Coverage) => Promise<T>): Promise<T[]> {
    const { store } = this.parts.context;
    const views: T[] = [];
    for (const record of await readAllSchedules(store)) {
      views.push(await view(await readWithPast(this.parts.context, record)));
      await yieldToEventLoop();
    }
    return views;
  }

  private async describe(actor: Actor, coverage: Coverage, now: Time): Promise<Schedule> {
    const { context, reachability } = this.parts;
    const { name, timeZone, layers, ownerIds, version, planned } = recordAt(coverage.schedule, now);
    const settingsOf = (zone: string, stored: readonly StoredLayer[]): ScheduleSettings => ({
      name,
      timeZone: zone,
      layers: stored.map((layer) => fromStoredLayer(layer, (entry) => coverage.nameOfEntry(entry))),
      owners: ownerIds.flatMap((one) => coverage.nameOf(one) || []),
    });
    const entries = new Set([...layers, ...(planned?.[2] ?? [])].flatMap(([some]) => some));
    const nextHandoff = coverage.rota.nextHandoff(now);
    const rights = rightsOf(actor, await readStaff(context.store), coverage.rota, now);
    const id = accountIdOf(actor);
    const own = coverage.rota.participants(now).includes(id)
      ? coverage.firstShift(now, now + longest, ({ accountId }) => accountId === id)
      : undefined;
    const { shifts: currentShifts, shift: current, next } = around(coverage, now);
    const warnings = await findWarnings(coverage, reachability, now);
    return {
      version,
      ...rights,
      currentShifts,
      teams: [...entries].flatMap((entry) => teamOfEntry(entry) ?? []),
      ...settingsOf(timeZone, layers),
      ...(planned && {
        planned: { settings: settingsOf(planned[1], planned[2]), effectiveTime: planned[0] },
      }),
      ...(nextHandoff !== undefined && { nextHandoff }),
      ...(current && { current }),
      ...(next && { next }),
      ...(own && { own }),
      // Bystanders don't learn who has no device.
      warnings: warnings.filter(({ type }) => rights.mayOverride || type !== 'unreachable'),
    };
  }
}

function around(coverage: Coverage, time: Time): Pick<OnCall, 'shifts' | 'shift' | 'next'> {
  const shifts = coverage.shiftsAt(time);
  const [shift] = shifts;
  const next = coverage.firstShift(time, time + longest, ({ start }) => start > time);
  return { shifts, ...(shift && { shift }), ...(next && { next }) };
}

function requirePeriod(from: Time, until: Time, most = longest): void {
  if (!(earliest <= from && from < until && until <= Math.min(latest, from + most)))
    throw new ChatError(onCallReasons.SCHEDULE_PERIOD_INVALID);
}
