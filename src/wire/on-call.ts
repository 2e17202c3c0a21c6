// Converts on-call schedules, for the server and its clients.
import { timestampMs, type Timestamp } from '@bufbuild/protobuf/wkt';
import * as api from '../api/holdfast/v1/on_call_pb.js';
import type {
  EditTiming,
  Gap,
  Override,
  Schedule,
  ScheduleCalendar,
  ScheduleSettings,
  ScheduleWarning,
  Shift,
  ShiftPart,
} from '../model/content/on-call.js';
import type { PlainFields } from './encode-plain.js';
import { namesOf } from './enum-names.js';

type Period = { readonly start: number; readonly end: number };
type ApiPeriod = { readonly startTime?: Timestamp | undefined; readonly endTime?: Timestamp | undefined };

const gapReasons = namesOf(api.GapReasonSchema);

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

export function encodePeriod<Value extends Period>(period: Value) {
  return { ...period, startTime: period.start, endTime: period.end };
}

export function encodeSettings(settings: ScheduleSettings) {
  return {
    ...settings,
    layers: settings.layers.map((layer) => ({
      ...layer,
      restrictions: layer.restrictions.map(([startMinute, endMinute]) => ({ startMinute, endMinute })),
    })),
  };
}

export function decodeSettings(settings: api.ScheduleSettings | undefined): ScheduleSettings {
  const { name = '', timeZone = '', layers = [], owners = [] } = settings ?? {};
  return {
    name,
    timeZone,
    owners,
    layers: layers.map(
      ({ people, start, turnHours, restrictions, from, end, alongside, skipsUncovered }) => ({
        people,
        start,
        turnHours,
        restrictions: restrictions.map(({ startMinute, endMinute }) => [startMinute, endMinute] as const),
        ...(from !== '' && { from }),
        ...(end !== '' && { end }),
        ...(alongside && { alongside }),
        ...(skipsUncovered && { skipsUncovered }),
      }),
    ),
  };
}

export function decodeShiftPart(part: api.ShiftPart | undefined): ShiftPart {
  return { username: part?.username ?? '', ...timesOf(part) };
}

export function decodeShift(shift: api.Shift): Shift {
  const { accountId, username, layer, overrideId, team } = shift;
  const source = layer > 0 ? { layer } : { overrideId };
  return { accountId, username, ...timesOf(shift), ...source, ...(team !== '' && { team }) };
}

export function encodeOverride(override: Override) {
  return { ...override, shift: encodePeriod(override) };
}

export function decodeOverride(override: api.ScheduleOverride | undefined): Override {
  const { id = 0, shift, replaces = '' } = override ?? {};
  return { id, ...decodeShiftPart(shift), ...(replaces !== '' && { replaces }) };
}

/** A reason from a newer server must not look deliberate. */
function decodeGap(gap: api.ScheduleGap): Gap {
  return { ...timesOf(gap), reason: gapReasons.nameOf(gap.reason) ?? 'vacant' };
}

function encodeWarning(warning: ScheduleWarning): PlainFields<api.ScheduleWarning> {
  switch (warning.type) {
    case 'gap':
      return { problem: { case: 'gap', value: encodePeriod(warning) }, count: warning.count };
    case 'unreachable':
      return { problem: { case: 'unreachable', value: encodePeriod(warning) }, count: warning.count };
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

export function encodeSchedule(schedule: Schedule): PlainFields<api.Schedule> {
  const { current, next, own, planned } = schedule;
  return {
    ...schedule,
    settings: encodeSettings(schedule),
    current: current && encodePeriod(current),
    next: next && encodePeriod(next),
    own: own && encodePeriod(own),
    planned: planned && { ...planned, settings: encodeSettings(planned.settings) },
    nextHandoffTime: schedule.nextHandoff,
    currentShifts: schedule.currentShifts.map(encodePeriod),
    warnings: schedule.warnings.map(encodeWarning),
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
    ...decodeSettings(settings),
    version,
    mayEdit,
    mayOverride,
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

export function encodeCalendar(calendar: ScheduleCalendar): PlainFields<api.ScheduleCalendar> {
  return {
    ...calendar,
    schedule: encodeSchedule(calendar.schedule),
    shifts: calendar.shifts.map(encodePeriod),
    gaps: calendar.gaps.map(encodePeriod),
    overrides: calendar.overrides.map(encodeOverride),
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
