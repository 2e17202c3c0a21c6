import {
  totalOf,
  weekParts,
  type OnCallReport,
  type Split,
  type WorkingHours,
} from '../../model/content/on-call-report.js';
import { asText, csvOf } from './csv.js';

const dayNames = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];

/** The total, and then each part of the week. */
export function figuresOf(split: Split): readonly number[] {
  return [totalOf(split), ...weekParts.map((part) => split[part])];
}

/** With two decimals. */
export function hoursOf(seconds: number): number {
  return Math.round(seconds / 36) / 100;
}

/** Such as 09:00. */
export function clockText(minutes: number): string {
  return [Math.floor(minutes / 60), minutes % 60].map((part) => String(part).padStart(2, '0')).join(':');
}

/** Such as `mon-fri 09:00-17:00`. */
export function workingHoursText({ days, startMinute, endMinute }: WorkingHours): string {
  const first = days.find((day) => !days.includes((day + 6) % 7)) ?? 0;
  const isRange = days.length > 1 && days.every((day) => (day - first + 7) % 7 < days.length);
  const names = (isRange ? [first, (first + days.length - 1) % 7] : days).map((day) => dayNames[day]);
  return `${names.join(isRange ? '-' : ',')} ${clockText(startMinute)}-${clockText(endMinute)}`;
}

/** Each row repeats the definitions and limits, because a CSV file has no other place for them. */
export function reportCsv(report: OnCallReport): string {
  const { firstDay, lastDay, timeZone, workingHours, cutoffTime, rows, limits } = report;
  const columns = (unit: string): string[] => ['total', ...weekParts].map((part) => `${unit}_${part}`);
  const notes = [
    cutoffTime !== undefined && `counted until ${new Date(cutoffTime).toISOString()}`,
    rows.some(({ pages }) => pages) ? "pages in the reader's channels only" : 'pages not counted',
    limits.retention && 'retention may have deleted alerts',
    limits.pagesStartTime !== undefined && `pages since ${new Date(limits.pagesStartTime).toISOString()}`,
    limits.incompleteSchedules.length > 0 && `incomplete history of ${limits.incompleteSchedules.join(' ')}`,
    limits.outdatedZones.length > 0 && `unknown time zone ${limits.outdatedZones.join(' ')}`,
  ];
  const about = [
    firstDay,
    lastDay,
    timeZone,
    workingHoursText(workingHours),
    notes.filter(Boolean).join(', '),
  ];
  return csvOf([
    ['username', 'name', 'schedules', ...columns('hours'), ...columns('pages')].concat([
      'first_day',
      'last_day',
      'time_zone',
      'working_hours',
      'notes',
    ]),
    ...rows.map(({ username, displayName, schedules, seconds, pages }) => [
      ...[username, displayName, schedules.join(' ')].map(asText),
      ...figuresOf(seconds).map(hoursOf),
      ...(pages ? figuresOf(pages) : ['', '', '', '']),
      ...about,
    ]),
  ]);
}
