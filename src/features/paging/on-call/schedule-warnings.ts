import type { Time } from '../../../chat/context/types.js';
import { teamOfEntry } from '../../../chat/tables/schedule-tables.js';
import { scheduleLimits, type ScheduleWarning } from '../../../model/content/on-call.js';
import { day } from '../../../platform/time/durations.js';
import { WallClock } from '../../../platform/time/wall-clock.js';
import type { Reachability } from '../escalation/reachability.js';
import type { Coverage } from './coverage.js';

/** `accountId`: of the person who can't be reached. */
export type FoundWarning = ScheduleWarning & { readonly accountId?: string };

/** The problems of the next two weeks, the most serious first. */
export async function findWarnings(
  coverage: Coverage,
  reachability: Pick<Reachability, 'unreachable'>,
  now: Time,
): Promise<readonly FoundWarning[]> {
  const until = now + scheduleLimits.warningDays * day;
  const [shifts, gaps] = [coverage.shifts(now, until), coverage.gaps(now, until)];
  const ofGaps = (reason: (typeof gaps)[number]['gap']): FoundWarning[] => {
    const all = gaps.filter(({ gap }) => gap === reason);
    return all.slice(0, 1).map(({ start, end }) => ({ type: 'gap', reason, start, end, count: all.length }));
  };
  const unreachable = await reachability.unreachable([...new Set(shifts.map(({ accountId }) => accountId))]);
  const ofPerson = (accountId: string): FoundWarning[] => {
    const all = shifts.filter((shift) => shift.accountId === accountId);
    const person = { accountId, username: coverage.nameOf(accountId), count: all.length };
    return all.slice(0, 1).map(({ start, end }) => ({ type: 'unreachable', ...person, start, end }));
  };
  const { rota, available } = coverage;
  // A team can do without some of its members.
  const entries = rota.entries(now);
  const inactive = entries.flatMap((id) => (available.has(id) ? [] : coverage.nameOf(id) || []));
  const emptyTeams = entries
    .flatMap((entry) => teamOfEntry(entry) ?? [])
    .filter((team) => !rota.teams.get(team)?.some((id) => available.has(id)));
  return [
    ...(WallClock.zoneNamed(rota.settingsAt(now).timeZone) ? [] : [{ type: 'unknownZone' } as const]),
    ...ofGaps('vacant'),
    ...ofGaps('ended'),
    ...ofGaps('notStarted'),
    ...unreachable.flatMap(ofPerson),
    ...inactive.map((username) => ({ type: 'inactive', username }) as const),
    ...emptyTeams.map((team) => ({ type: 'emptyTeam', team }) as const),
    ...ofGaps('restricted'),
  ];
}
