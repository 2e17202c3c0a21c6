// Converts on-call schedules, for the server and its clients.
import type { MessageInitShape } from '@bufbuild/protobuf';
import { timestampFromMs, timestampMs } from '@bufbuild/protobuf/wkt';
import type { Timestamp } from '@bufbuild/protobuf/wkt';
import * as api from '../api/holdfast/v1/on_call_pb.js';
import type {
  EditTiming,
  Gap,
  GapReason,
  Override,
  Schedule,
  ScheduleCalendar,
  ScheduleSettings,
  ScheduleWarning,
  Shift,
  ShiftPart,
} from '../model/content/on-call.js';
import { Names } from './names.js';

type Period = { readonly start: number; readonly end: number };
type ApiPeriod = { readonly startTime?: Timestamp | undefined; readonly endTime?: Timestamp | undefined };

const gapReasons = new Names<GapReason, api.GapReason>({
  restricted: api.GapReason.RESTRICTED,
  notStarted: api.GapReason.NOT_STARTED,
  ended: api.GapReason.ENDED,
  vacant: api.GapReason.VACANT,
});

export function optionalTime(time: Timestamp | undefined): number | undefined {
  return time && timestampMs(time);
}

export function decodePeriod({ startTime, endTime }: ApiPeriod): Record<keyof Period, number | undefined> {
  return { start: optionalTime(startTime), end: optionalTime(endTime) };
}

export function decodeTiming(request: api.UpdateScheduleRequest | api.PreviewScheduleRequest): EditTiming {
  return { effectiveTime: optionalTime(request.effectiveTime), replacesPlanned: request.replacesPlanned };
}

function timesOf(period: ApiPeriod | undefined): Period {
  return { start: optionalTime(period?.startTime) ?? 0, end: optionalTime(period?.endTime) ?? 0 };
}

function encodePeriod({ start, end }: Period): Record<keyof ApiPeriod, Timestamp> {
  return { startTime: timestampFromMs(start), endTime: timestampFromMs(end) };
}

export function encodeSettings({ name, timeZone, layers, owners }: ScheduleSettings) {
  return {
    ...{ name, timeZone, owners: [...owners] },
    layers: layers.map((layer) => ({
      people: [...layer.people],
      start: layer.start,
      turnHours: layer.turnHours,
      restrictions: layer.restrictions.map(([startMinute, endMinute]) => ({ startMinute, endMinute })),
      from: layer.from ?? '',
      end: layer.end ?? '',
      alongside: layer.alongside ?? false,
      skipsUncovered: layer.skipsUncovered ?? false,
    })),
  };
}

export function decodeSettings(settings: api.ScheduleSettings | undefined): ScheduleSettings {
  const { name = '', timeZone = '', layers = [], owners = [] } = settings ?? {};
  return {
    ...{ name, timeZone, owners },
    layers: layers.map(
      ({ people, start, turnHours, restrictions, from, end, alongside, skipsUncovered }) => ({
        ...{ people, start, turnHours },
        restrictions: restrictions.map(({ startMinute, endMinute }) => [startMinute, endMinute] as const),
        ...(from !== '' && { from }),
        ...(end !== '' && { end }),
        ...(alongside && { alongside }),
        ...(skipsUncovered && { skipsUncovered }),
      }),
    ),
  };
}

export function encodeShiftPart(part: ShiftPart) {
  return { username: part.username, ...encodePeriod(part) };
}

export function decodeShiftPart(part: api.ShiftPart | undefined): ShiftPart {
  return { username: part?.username ?? '', ...timesOf(part) };
}

export function encodeShift(shift: Shift): MessageInitShape<typeof api.ShiftSchema> {
  const { accountId, layer = 0, overrideId = 0, team = '' } = shift;
  return { accountId, layer, overrideId, team, ...encodeShiftPart(shift) };
}

export function decodeShift(shift: api.Shift): Shift {
  const { accountId, username, layer, overrideId, team } = shift;
  const source = layer > 0 ? { layer } : { overrideId };
  return { accountId, username, ...timesOf(shift), ...source, ...(team !== '' && { team }) };
}

export function encodeOverride(override: Override): MessageInitShape<typeof api.ScheduleOverrideSchema> {
  return { id: override.id, shift: encodeShiftPart(override), replaces: override.replaces ?? '' };
}

export function decodeOverride(override: api.ScheduleOverride | undefined): Override {
  const { id = 0, shift, replaces = '' } = override ?? {};
  return { id, ...decodeShiftPart(shift), ...(replaces !== '' && { replaces }) };
}

function encodeGap(gap: Gap): MessageInitShape<typeof api.ScheduleGapSchema> {
  return { ...encodePeriod(gap), reason: gapReasons.valueOf(gap.reason) };
}

/** A reason from a newer server must not look deliberate. */
function decodeGap(gap: api.ScheduleGap): Gap {
  return { ...timesOf(gap), reason: gapReasons.nameOf(gap.reason) ?? 'vacant' };
}

function encodeWarning(warning: ScheduleWarning): MessageInitShape<typeof api.ScheduleWarningSchema> {
  switch (warning.type) {
    case 'gap':
      return { problem: { case: 'gap', value: encodeGap(warning) }, count: warning.count };
    case 'unreachable':
      return { problem: { case: 'unreachable', value: encodeShiftPart(warning) }, count: warning.count };
    case 'inactive':
      return { problem: { case: 'inactive', value: warning.username } };
    case 'emptyTeam':
      return { problem: { case: 'emptyTeam', value: warning.team } };
    case 'unknownZone':
      return { problem: { case: warning.type, value: true } };
  }
}

function decodeWarning({ problem, count }: api.ScheduleWarning): ScheduleWarning | [] {
  if (problem.case === 'gap') return { type: 'gap', count, ...decodeGap(problem.value) };
  if (problem.case === 'unreachable')
    return { type: 'unreachable', count, ...decodeShiftPart(problem.value) };
  if (problem.case === 'inactive') return { type: 'inactive', username: problem.value };
  if (problem.case === 'emptyTeam') return { type: 'emptyTeam', team: problem.value };
  return problem.case === 'unknownZone' ? { type: problem.case } : [];
}

export function encodeSchedule(schedule: Schedule): MessageInitShape<typeof api.ScheduleSchema> {
  const { version, current, next, own, warnings, mayEdit, mayOverride, planned, nextHandoff } = schedule;
  return {
    ...{ settings: encodeSettings(schedule), version, mayEdit, mayOverride },
    ...(current && { current: encodeShift(current) }),
    ...(next && { next: encodeShift(next) }),
    ...(own && { own: encodeShift(own) }),
    ...(planned && {
      planned: {
        settings: encodeSettings(planned.settings),
        effectiveTime: timestampFromMs(planned.effectiveTime),
      },
    }),
    ...(nextHandoff !== undefined && { nextHandoffTime: timestampFromMs(nextHandoff) }),
    currentShifts: schedule.currentShifts.map(encodeShift),
    teams: [...schedule.teams],
    warnings: warnings.map(encodeWarning),
  };
}

export function decodeSchedule(schedule: api.Schedule | undefined): Schedule {
  const {
    settings,
    version = 0,
    current,
    next,
    own,
    warnings = [],
    mayEdit = false,
    mayOverride = false,
    currentShifts = [],
    planned,
    nextHandoffTime,
    teams = [],
  } = schedule ?? {};
  return {
    ...{ ...decodeSettings(settings), version, mayEdit, mayOverride },
    ...(current && { current: decodeShift(current) }),
    ...(next && { next: decodeShift(next) }),
    ...(own && { own: decodeShift(own) }),
    ...(planned && {
      planned: {
        settings: decodeSettings(planned.settings),
        effectiveTime: optionalTime(planned.effectiveTime) ?? 0,
      },
    }),
    ...(nextHandoffTime && { nextHandoff: timestampMs(nextHandoffTime) }),
    currentShifts: currentShifts.map(decodeShift),
    teams,
    warnings: warnings.flatMap(decodeWarning),
  };
}

export function encodeCalendar(
  calendar: ScheduleCalendar,
): MessageInitShape<typeof api.ScheduleCalendarSchema> {
  return {
    schedule: encodeSchedule(calendar.schedule),
    shifts: calendar.shifts.map(encodeShift),
    gaps: calendar.gaps.map(encodeGap),
    overrides: calendar.overrides.map(encodeOverride),
    now: timestampFromMs(calendar.now),
  };
}

export function decodeCalendar(calendar: api.ScheduleCalendar | undefined): ScheduleCalendar {
  return {
    schedule: decodeSchedule(calendar?.schedule),
    shifts: calendar?.shifts.map(decodeShift) ?? [],
    gaps: calendar?.gaps.map(decodeGap) ?? [],
    overrides: calendar?.overrides.map(decodeOverride) ?? [],
    now: optionalTime(calendar?.now) ?? 0,
  };
}
