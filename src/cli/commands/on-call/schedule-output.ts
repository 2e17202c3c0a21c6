import { printable } from '../../../client/display-text/printable.js';
import { zonedText } from '../../../model/content/on-call.js';
import type {
  GapReason,
  Override,
  Schedule,
  ScheduleCalendar,
  ScheduleWarning,
  Shift,
} from '../../../model/content/on-call.js';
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
    `Override ${override.id}: ${override.username} from ${periodText(override, timeZone)} (${timeZone})`,
  );
}

function warningText(warning: ScheduleWarning, timeZone: string): string {
  if (warning.type === 'unknownZone')
    return `Warning: the server doesn't know the time zone ${timeZone}, and uses UTC.`;
  if (warning.type === 'outdatedZone')
    return `Warning: the server's time zone data has outdated rules for ${timeZone}, so handoffs can be an hour off. Ask an admin to update Node.js on the server.`;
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

export function calendarText({ schedule, shifts, gaps, overrides }: ScheduleCalendar): string {
  const { name, timeZone, owners, layers, warnings } = schedule;
  const layerLines = layers.map(({ people, turnHours, start, restrictions }, i) => {
    const only = restrictions.length > 0 ? `, only ${restrictionTexts(restrictions).join(', ')}` : '';
    const names = people.map((one) => one || '(vacant)').join(', ');
    return `Layer ${i + 1}: ${names}; every ${durationText(turnHours * 60)} from ${start.replace('T', ' ')}${only}`;
  });
  const rows = [...shifts, ...gaps]
    .sort((a, b) => a.start - b.start)
    .map((one) => [
      periodText(one, timeZone),
      ...('reason' in one
        ? ['(nobody)', gapTexts[one.reason]]
        : [
            printable(one.username),
            one.layer === undefined ? `override ${one.overrideId ?? 0}` : `layer ${one.layer}`,
          ]),
    ]);
  const heading = [
    `@${name}, with times in ${timeZone}`,
    `Owners: ${owners.join(', ') || 'none'}`,
    ...layerLines,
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
  const { username, accountId, layer = null, overrideId = null } = shift;
  return { username, account_id: accountId, ...periodJson(shift), layer, override_id: overrideId };
}

export function overrideJson(override: Override): object {
  return { id: override.id, username: override.username, ...periodJson(override) };
}

function warningJson(warning: ScheduleWarning): object {
  if (warning.type === 'unknownZone') return { type: 'unknown_zone' };
  if (warning.type === 'outdatedZone') return { type: 'outdated_zone' };
  if (warning.type === 'inactive') return warning;
  if (warning.type === 'emptyTeam') return { type: 'empty_team', team: warning.team };
  const about = warning.type === 'gap' ? { reason: gapIds[warning.reason] } : { username: warning.username };
  return { type: warning.type, ...about, ...periodJson(warning), count: warning.count };
}

export function scheduleJson({ name, timeZone, owners, layers, current, next, warnings }: Schedule): object {
  return {
    ...{ name, time_zone: timeZone, owners },
    layers: layers.map(({ people, start, turnHours, restrictions }) => ({
      ...{ people, start, turn_hours: turnHours },
      restrictions: restrictionTexts(restrictions),
    })),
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
