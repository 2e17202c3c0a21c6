import { GetOnCallSettingsResponseSchema, OnCallService } from '../../api/holdfast/v1/on_call_pb.js';
import type {
  EditTiming,
  NewOverride,
  OnCall,
  OnCallSettings,
  Override,
  Schedule,
  ScheduleCalendar,
  SchedulePreview,
  ScheduleSettings,
  ShiftPart,
} from '../../model/content/on-call.js';
import { decodePlain } from '../../wire/decode-plain.js';
import {
  decodeCalendar,
  decodeOverride,
  decodeSchedule,
  decodeShift,
  encodePeriod,
  encodeSettings,
} from '../../wire/on-call.js';
import { pick } from '../codec/pick.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import type { Time } from '../types.js';
import { ServiceClient } from './service-client.js';

export type * from '../../model/content/on-call.js';

/** At most 100 days. Default: from now, for two weeks. */
export type Period = { readonly startTime?: Time | undefined; readonly endTime?: Time | undefined };

const rpc = OnCallService.method;

/** On-call schedules, named without `@`. The event `schedulesChanged` reports changes. Methods throw as those of `ChatClient`. */
export class OnCallClient extends ServiceClient {
  static of(client: ExtensibleClient): OnCallClient {
    return client.extend((failover) => new OnCallClient(failover));
  }

  /** Ordered by name. `now`: the server's time. */
  async list(
    options: RequestOptions = {},
  ): Promise<{ readonly schedules: readonly Schedule[]; readonly now: Time }> {
    const reply = await this.repeat(rpc.listSchedules, {}, options);
    return { schedules: reply.schedules.map(decodeSchedule), ...pick(reply, 'now') };
  }

  /** All schedules with their shifts in a period of up to 31 days, ordered by name. */
  async listCalendars(
    period: Period & { readonly endTime: Time },
    options: RequestOptions = {},
  ): Promise<readonly ScheduleCalendar[]> {
    const reply = await this.repeat(rpc.listSchedules, period, options);
    const calendars = reply.calendars.map(decodeCalendar);
    // Their shifts didn't fit.
    for (const { name } of reply.schedules.map(decodeSchedule))
      calendars.push(await this.get(name, period, options));
    return calendars;
  }

  async get(name: string, period: Period = {}, options: RequestOptions = {}): Promise<ScheduleCalendar> {
    return decodeCalendar((await this.repeat(rpc.getSchedule, { name, ...period }, options)).calendar);
  }

  /** What saving these settings would result in. A planned change that conflicts with them is left out. */
  async preview(
    settings: ScheduleSettings,
    period: Period & EditTiming = {},
    options: RequestOptions = {},
  ): Promise<SchedulePreview> {
    const reply = await this.repeat(
      rpc.previewSchedule,
      { settings: encodeSettings(settings), ...period },
      options,
    );
    const calendar = decodeCalendar(reply.calendar);
    const changes = reply.changes.map((change) => pick(change, 'username', 'time'));
    return { ...calendar, affected: reply.affected, changes };
  }

  /** Default of `time`: now. Bots can call this too. */
  async who(name: string, time?: Time, options: RequestOptions = {}): Promise<OnCall> {
    const reply = await this.repeat(rpc.getOnCall, { name, time }, options);
    return {
      ...pick(reply, 'name', 'timeZone', 'time'),
      shifts: reply.shifts.map(decodeShift),
      ...(reply.shift && { shift: decodeShift(reply.shift) }),
      ...(reply.next && { next: decodeShift(reply.next) }),
    };
  }

  async create(settings: ScheduleSettings, options: RequestOptions = {}): Promise<ScheduleCalendar> {
    return decodeCalendar(
      (await this.once(rpc.createSchedule, { settings: encodeSettings(settings) }, options)).calendar,
    );
  }

  /** Throws SCHEDULE_CHANGED if somebody has edited the schedule since it had `version`. */
  async update(
    settings: ScheduleSettings,
    version: number,
    { effectiveTime, replacesPlanned = false, ...options }: EditTiming & RequestOptions = {},
  ): Promise<ScheduleCalendar> {
    const request = {
      settings: encodeSettings(settings),
      version,
      effectiveTime,
      replacesPlanned,
      // Servers of 0.6.0 need the flag.
      knowsLayerOptions: true,
    };
    return decodeCalendar((await this.once(rpc.updateSchedule, request, options)).calendar);
  }

  /** Takes a schedule as `get` has returned it. Throws SCHEDULE_CHANGED if the change has taken effect meanwhile. */
  async cancelPlanned(schedule: Schedule, options: RequestOptions = {}): Promise<ScheduleCalendar> {
    return this.update(schedule, schedule.version, { ...options, replacesPlanned: true });
  }

  async delete(name: string, options: RequestOptions = {}): Promise<void> {
    await this.once(rpc.deleteSchedule, { name }, options);
  }

  /** To give a shift to somebody else, pass it with their username. */
  async override(name: string, shift: NewOverride, options: RequestOptions = {}): Promise<Override> {
    const request = { name, shift: encodePeriod(shift), replaces: shift.replaces ?? '' };
    return decodeOverride((await this.once(rpc.addOverride, request, options)).override);
  }

  async removeOverride(name: string, id: number, options: RequestOptions = {}): Promise<void> {
    await this.once(rpc.removeOverride, { name, id }, options);
  }

  /** Takes two shifts as `get` has returned them, and returns the two new overrides. */
  async swap(
    name: string,
    first: ShiftPart,
    second: ShiftPart,
    options: RequestOptions = {},
  ): Promise<readonly Override[]> {
    const request = { name, first: encodePeriod(first), second: encodePeriod(second) };
    return (await this.once(rpc.swapShifts, request, options)).overrides.map(decodeOverride);
  }

  async settings(options: RequestOptions = {}): Promise<OnCallSettings> {
    const reply = await this.repeat(rpc.getOnCallSettings, {}, options);
    return decodePlain(GetOnCallSettingsResponseSchema, reply, { feeds: { createTime: 0 } });
  }

  /** 0 turns reminders off. */
  async setReminder(leadMinutes: number, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.setShiftReminder, { leadMinutes }, options);
  }

  /** Replaces an earlier URL. `schedule`: empty for the user's own shifts. The result can't be shown again. */
  async createFeed(
    schedule: string,
    options: RequestOptions = {},
  ): Promise<{ readonly path: string; readonly urls: readonly string[] }> {
    return pick(await this.once(rpc.createCalendarFeed, { schedule }, options), 'path', 'urls');
  }

  /** Returns whether there was such a feed. */
  async revokeFeed(schedule: string, options: RequestOptions = {}): Promise<boolean> {
    return (await this.repeat(rpc.revokeCalendarFeed, { schedule }, options)).revoked;
  }
}
