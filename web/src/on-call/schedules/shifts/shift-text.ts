import type { Layer, ScheduleSettings } from '../../../../../src/client/rpc/on-call-client.js';
import type { Time } from '../../../../../src/client/types.js';
import { deletedName } from '../../../../../src/model/content/on-call.js';
import { locale } from '../../../i18n/language.js';
import { t } from '../../../i18n/translate.js';
import { ownZone, placeOf } from '../../../notifications/quiet-hours/use-quiet.js';
import { isolated } from '../../../ui/text/bidi-isolate.js';
import { comingTime } from '../../../ui/time/long-times.js';
import { clockTime, daysBetween, isSameDay, localFormat, shortDate } from '../../../ui/time/times.js';

const dayOptions = { weekday: 'short', day: 'numeric', month: 'short' } as const;
const timeOptions = { ...dayOptions, hour: 'numeric', minute: '2-digit' } as const;
export const dayAndMonth = localFormat({ day: 'numeric', month: 'short' });
const near = localFormat(timeOptions);
const far = localFormat({ ...timeOptions, year: 'numeric' });

function isFar(time: Time): boolean {
  return Math.abs(daysBetween(Date.now(), time)) > 180;
}

/** With its date, and with its year if that is in doubt. */
export function fullTime(time: Time): string {
  return (isFar(time) ? far : near).format(time);
}

/** For example 14:03, Tue 14:03, or Tue, 3 May, 14:03. */
export function handoffTime(time: Time, now: Time): string {
  const days = daysBetween(now, time);
  return days >= 0 && days < 7 ? comingTime(time, now) : fullTime(time);
}

export function periodText({ start, end }: { readonly start: Time; readonly end: Time }): string {
  const times = [fullTime(start), isSameDay(start, end) ? clockTime(end) : fullTime(end)];
  // A line breaks between the times, not within one.
  return times.map((time) => time.replaceAll(' ', '\u00a0')).join(' – ');
}

/** The name of the person who has a shift, or of a gap. Past shifts can belong to deleted accounts. */
export function holderName(username: string | undefined, nameOf: (username: string) => string): string {
  if (username === undefined) return t('schedules.nobody');
  return username === deletedName ? t('common.deletedAccount') : nameOf(username);
}

const mostNames = 8;

/** For example "Ann, Ben and Cleo". A long list ends with a count. */
export function namesText(names: readonly string[]): string {
  if (names.length <= mostNames) return new Intl.ListFormat(locale).format(names.map(isolated));
  const first = names.slice(0, mostNames - 1).map(isolated);
  return t('groups.andMore', { names: first.join(', '), count: names.length - first.length });
}

/** For example Jan 4 – Feb 7. */
export function daysText(from: Time, until: Time): string {
  const format = isFar(from) ? shortDate : dayAndMonth.format;
  return `${format(from)} – ${format(until - 1)}`;
}

/** Formats a local time of a schedule, such as `2027-01-04T09:00`, without converting it. */
export function localText(local: string, options: Intl.DateTimeFormatOptions): string {
  return new Intl.DateTimeFormat(locale, { ...options, timeZone: 'UTC' }).format(Date.parse(`${local}Z`));
}

/** `day`: 0 is Monday. */
export function weekdayName(day: number, weekday: 'long' | 'short' = 'long'): string {
  return localText(`2024-01-0${day + 1}T00:00`, { weekday });
}

export function isOwnZone(timeZone: string): boolean {
  try {
    // A zone can have several names.
    return new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone === ownZone();
  } catch {
    return false;
  }
}

/** Says in which zone times are shown, unless all of these schedules are in the viewer's. */
export function zoneNote(schedules: readonly Pick<ScheduleSettings, 'timeZone'>[]): string | undefined {
  if (schedules.every(({ timeZone }) => isOwnZone(timeZone))) return undefined;
  return t('schedules.yourZone', { place: placeOf(ownZone()) });
}

/** For example "Hands off every Monday at 09:00". */
export function handoffText({ start, turnHours }: Pick<Layer, 'start' | 'turnHours'>): string {
  const [day, time] = [localText(start, { weekday: 'long' }), localText(start, { timeStyle: 'short' })];
  if (turnHours % 168 === 0) return t('schedules.handoff.weeks', { count: turnHours / 168, day, time });
  if (turnHours % 24 === 0) return t('schedules.handoff.days', { count: turnHours / 24, time });
  return t('schedules.handoff.hours', { count: turnHours, time });
}

/** The rotation in one line. It names the schedule's zone if the viewer is in another one. */
export function rotationText({ layers, timeZone }: ScheduleSettings): string {
  const [first, second] = layers;
  const text = first && !second ? handoffText(first) : t('schedules.layerCount', { count: layers.length });
  return isOwnZone(timeZone) ? text : t('schedules.inZone', { text, place: placeOf(timeZone) });
}
