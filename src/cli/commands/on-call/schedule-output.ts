import { printable } from '../../../client/display-text/printable.js';
import type {
  GapReason,
  Layer,
  Override,
  Schedule,
  ScheduleCalendar,
  ScheduleWarning,
  Shift,
} from '../../../model/content/on-call.js';
import { zonedText } from '../../../platform/time/zoned-text.js';
import { iso } from '../../json/iso-time.js';
import { table } from '../../output/lines.js';
import { durationText, restrictionTexts } from './layer-options.js';

type Period = { readonly start: number; readonly end: number };

const gapTexts: Readonly<Record<GapReason, string>> = {
  restricted: 'outside the restrictions',
  notStarted: "the rotation hasn't started",
  ended: 'the rotation has ended',
  vacant: 'the person is disabled, suspended or deleted, or the team is empty',
};
const gapIds: Readonly<Record<GapReason, string>> = {
  restricted: 'restricted',
  notStarted: 'not_started',
  ended: 'ended',
  vacant: 'vacant',
};

export function periodText({ start, end }: Period, timeZone: string): string {
  return `${zonedText(start, timeZone)} to ${zonedText(end, timeZone)}`;
}

export function overrideText(override: Override, timeZone: string): string {
  return printable(
    `Override ${override.id}: ${override.username}${override.replaces ? ` for ${override.replaces}` : ''} from ${periodText(override, timeZone)} (${timeZone})`,
  );
}

function warningText(warning: ScheduleWarning, timeZone: string): string {
  if (warning.type === 'unknownZone')
    return `Warning: the server doesn't know the time zone ${timeZone}, and uses UTC.`;
  if (warning.type === 'inactive')
    return `Warning: ${warning.username} is disabled or suspended, and can't be on call.`;
  if (warning.type === 'emptyTeam')
    return `Warning: the team @${warning.team} is deleted, or has nobody who can be on call.`;
  if (warning.type === 'unreachable')
    return `Warning: no notification can reach ${warning.username}, who is on call from ${periodText(warning, timeZone)}.`;
  const more = warning.count > 1 ? ` There are ${warning.count} such gaps in the next two weeks.` : '';
  const label = warning.reason === 'restricted' ? 'Note' : 'Warning';
  return `${label}: nobody is on call from ${periodText(warning, timeZone)} (${gapTexts[warning.reason]}).${more}`;
}

function layerTexts(layers: readonly Layer[], teams: readonly string[]): readonly string[] {
  return layers.map(({ people, turnHours, start, restrictions, from, end, alongside, skipsUncovered }, i) => {
    const names = people.map((one) => (teams.includes(one) ? `@${one}` : one || '(vacant)')).join(', ');
    const details = [
      `every ${durationText(turnHours * 60)} from ${start.replace('T', ' ')}`,
      restrictions.length > 0 && `only ${restrictionTexts(restrictions).join(', ')}`,
      skipsUncovered && 'skips uncovered turns',
      alongside && 'alongside lower layers',
      from && `begins ${from.replace('T', ' ')}`,
      end && `ends ${end.replace('T', ' ')}`,
    ];
    return `Layer ${i + 1}: ${names}; ${details.filter(Boolean).join(', ')}`;
  });
}

function plannedTexts({ planned, timeZone, teams }: Schedule): readonly string[] {
  if (!planned) return [];
  const { settings, effectiveTime } = planned;
  const zone = settings.timeZone === timeZone ? '' : `, with layers in ${settings.timeZone}`;
  const layers = layerTexts(settings.layers, teams).map((line) => `  ${line}`);
  return [`Planned from ${zonedText(effectiveTime, timeZone)}${zone}:`, ...layers];
}

export function calendarText({ schedule, shifts, gaps, overrides }: ScheduleCalendar): string {
  const { name, timeZone, owners, layers, teams, warnings } = schedule;
  const rows = [...shifts, ...gaps]
    .sort((a, b) => a.start - b.start)
    .map((one) => [
      periodText(one, timeZone),
      ...('reason' in one
        ? ['(nobody)', gapTexts[one.reason]]
        : [
            printable(one.team ? `${one.username} (@${one.team})` : one.username),
            one.layer === undefined ? `override ${one.overrideId ?? 0}` : `layer ${one.layer}`,
          ]),
    ]);
  const heading = [
    `@${name}, with times in ${timeZone}`,
    `Owners: ${owners.join(', ') || 'none'}`,
    ...layerTexts(layers, teams),
    ...plannedTexts(schedule),
  ];
  return [
    [...heading.map((line) => printable(line)), ...overrides.map((one) => overrideText(one, timeZone))].join(
      '\n',
    ),
    table(rows),
    warnings.map((one) => printable(warningText(one, timeZone))).join('\n'),
  ]
    .filter(Boolean)
    .join('\n\n');
}

function periodJson({ start, end }: Period): object {
  return { start_time: iso(start), end_time: iso(end) };
}

export function shiftJson(shift: Shift | undefined): object | null {
  if (!shift) return null;
  const { username, accountId, layer = null, overrideId = null, team } = shift;
  return {
    username,
    account_id: accountId,
    ...periodJson(shift),
    layer,
    override_id: overrideId,
    ...(team && { team }),
  };
}

export function overrideJson(override: Override): object {
  const { id, username, replaces } = override;
  return { id, username, ...periodJson(override), ...(replaces && { replaces }) };
}

function warningJson(warning: ScheduleWarning): object {
  if (warning.type === 'unknownZone') return { type: 'unknown_zone' };
  if (warning.type === 'inactive') return warning;
  if (warning.type === 'emptyTeam') return { type: 'empty_team', team: warning.team };
  const about = warning.type === 'gap' ? { reason: gapIds[warning.reason] } : { username: warning.username };
  return { type: warning.type, ...about, ...periodJson(warning), count: warning.count };
}

function layerJson({ people, start, turnHours, restrictions, skipsUncovered, ...options }: Layer): object {
  return {
    people,
    start,
    turn_hours: turnHours,
    restrictions: restrictionTexts(restrictions),
    ...options,
    ...(skipsUncovered && { skips_uncovered: true }),
  };
}

export function scheduleJson(schedule: Schedule): object {
  const { name, timeZone, owners, layers, teams, planned, nextHandoff, current, next, warnings } = schedule;
  return {
    name,
    time_zone: timeZone,
    owners,
    layers: layers.map(layerJson),
    teams,
    planned: planned
      ? {
          effective_time: iso(planned.effectiveTime),
          time_zone: planned.settings.timeZone,
          layers: planned.settings.layers.map(layerJson),
        }
      : null,
    next_handoff_time: nextHandoff === undefined ? null : iso(nextHandoff),
    current_shifts: schedule.currentShifts.map(shiftJson),
    current: shiftJson(current),
    next: shiftJson(next),
    warnings: warnings.map(warningJson),
  };
}

export function calendarJson({ schedule, shifts, gaps, overrides }: ScheduleCalendar): object {
  return {
    ...scheduleJson(schedule),
    shifts: shifts.map(shiftJson),
    gaps: gaps.map((gap) => ({ ...periodJson(gap), reason: gapIds[gap.reason] })),
    overrides: overrides.map(overrideJson),
  };
}

export function onCallText({ currentShifts }: Schedule): string {
  return (
    [...new Set(currentShifts.map(({ username }) => username))]
      .sort((a, b) => a.localeCompare(b, 'en'))
      .join(', ') || 'nobody'
  );
}
