import type { Schedule, ScheduleCalendar, ScheduleWarning, Shift } from '../../model/content/on-call.js';
import type { Profile, Time } from '../types.js';
import { copyNames, type CopyStore } from './copy-store.js';

/** Who is on call in the coming two weeks. The server has computed all shifts. */
export type OnCallCopy = {
  /** When it was requested. */
  readonly time: Time;
  /** The end of the period that it covers. */
  readonly until: Time;
  /** Of the workspace's history. A restore begins a new one. */
  readonly generation: number;
  /** A schedule may have changed since, and a newer copy is due. */
  readonly isOutdated: boolean;
  readonly calendars: readonly ScheduleCalendar[];
  /** The people who have shifts, for their display names. */
  readonly people: readonly Profile[];
};

export async function readOnCallCopy(store: CopyStore, generation: number): Promise<OnCallCopy | undefined> {
  const text = await store.read(copyNames.onCall);
  const copy = text === undefined ? undefined : (JSON.parse(text) as OnCallCopy);
  if (copy?.generation !== generation) return undefined;
  // Older clients stored no teams, and only one current shift.
  const calendars = copy.calendars.map(({ schedule, ...rest }) => {
    const defaults = { currentShifts: schedule.current ? [schedule.current] : [], teams: [] };
    return { ...rest, schedule: { ...defaults, ...schedule } };
  });
  return { ...copy, calendars };
}

/**
 * The calendars as they are at `now`, and read-only. Undefined after the copy's period, because missing shifts would
 * look as if nobody were on call.
 */
export function calendarsAt(
  copy: OnCallCopy,
  accountId: string,
  now: Time,
): readonly ScheduleCalendar[] | undefined {
  if (now >= copy.until) return undefined;
  return copy.calendars.map((one) => ({ ...one, schedule: scheduleAt(one, accountId, now), now }));
}

function scheduleAt({ schedule, shifts, gaps }: ScheduleCalendar, accountId: string, now: Time): Schedule {
  const { current: _, next: savedNext, own: savedOwn, planned, nextHandoff, ...settings } = schedule;
  // These two can lie beyond the period.
  const left = [...shifts, savedNext, savedOwn].flatMap((one) => (one && one.end > now ? one : []));
  const rank = ({ layer }: Shift): number => layer ?? Number.MAX_SAFE_INTEGER;
  const currentShifts = shifts
    .filter(({ start, end }) => start <= now && now < end)
    .sort((a, b) => rank(a) - rank(b));
  const [current] = currentShifts;
  const next = left.find(({ start }) => start > now);
  const own = left.find((one) => one.accountId === accountId);
  const warnings = schedule.warnings.flatMap((warning): ScheduleWarning | [] => {
    if (warning.type === 'unreachable') return warning.end > now ? warning : [];
    if (warning.type !== 'gap') return warning;
    const coming = gaps.filter(({ reason, end }) => reason === warning.reason && end > now);
    return coming[0] ? { ...warning, ...coming[0], count: coming.length } : [];
  });
  return {
    ...settings,
    ...(planned && (planned.effectiveTime > now ? { planned } : planned.settings)),
    ...(nextHandoff !== undefined && nextHandoff > now && { nextHandoff }),
    currentShifts,
    ...(current && { current }),
    ...(next && { next }),
    ...(own && { own }),
    warnings,
    mayEdit: false,
    mayOverride: false,
  };
}
