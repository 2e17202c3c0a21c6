// The editor's fields, and how they map to a schedule's settings. Times of day are texts such as `09:00`.
import {
  minutesPerDay,
  minutesPerWeek,
  restrictionPresets,
  scheduleLimits,
  type Layer,
  type Schedule,
  type ScheduleSettings,
  type WeeklyWindow,
} from '../../../../../src/model/content/on-call.js';
import { fieldValue, timeOfField } from '../../../../../src/platform/time/device-clock.js';
import { zonedText } from '../../../../../src/platform/time/zoned-text.js';
import { continuedStart, type ZonedLayer } from './continued-start.js';

export const unitHours = { hours: 1, days: 24, weeks: 168 } as const;

export const presets = {
  always: [],
  officeHours: restrictionPresets['office-hours'],
  weeknights: restrictionPresets.weeknights,
  weekends: restrictionPresets.weekends,
  afterHours: [...restrictionPresets.weeknights, ...restrictionPresets.weekends],
} as const satisfies Record<string, readonly WeeklyWindow[]>;

/** `day`: 0 is Monday. */
export type WeekTime = { readonly day: number; readonly time: string };

export type HoursDraft = {
  /** `daily` uses `days`, `from` and `until`. `custom` uses `windows`. */
  readonly hours: keyof typeof presets | 'daily' | 'custom';
  readonly days: readonly number[];
  readonly from: string;
  readonly until: string;
  readonly windows: readonly (readonly [WeekTime, WeekTime])[];
};

export type LayerDraft = HoursDraft & {
  /** Tells layers apart while they move. */
  readonly key: number;
  readonly people: readonly string[];
  readonly length: 'daily' | 'weekly' | 'custom';
  readonly count: string;
  readonly unit: keyof typeof unitHours;
  /** Undefined until the user picks one. Until then, the layer continues `saved`, or its first person has the current turn. */
  readonly date: string | undefined;
  readonly time: string;
  readonly saved: ZonedLayer | undefined;
  /** Local times, or empty. */
  readonly begins: string;
  readonly ends: string;
  readonly isAlongside: boolean;
  /** Undefined until the user decides about a new layer. */
  readonly skips: boolean | undefined;
};

export type ScheduleDraft = Omit<ScheduleSettings, 'layers'> & {
  /** The one that is being edited, or 0 for a new schedule. */
  readonly version: number;
  readonly layers: readonly LayerDraft[];
  /** When the edit takes effect. */
  readonly timing: 'handoff' | 'now' | 'date';
  /** In the viewer's time zone. */
  readonly effectiveDate: string;
};

/** What saving sends. Without `effectiveTime`, it applies at once. */
export type Edit = { readonly settings: ScheduleSettings; readonly effectiveTime?: number | undefined };

export function newLayer(key: number, people: readonly string[] = []): LayerDraft {
  const layer = { people, start: 'T09:00', turnHours: 168, restrictions: [] };
  return { ...layerDraftOf(layer, key, undefined), skips: undefined };
}

export function newDraft(username: string, timeZone: string): ScheduleDraft {
  const layers = [newLayer(0, [username])];
  return { name: '', timeZone, version: 0, owners: [username], layers, timing: 'now', effectiveDate: '' };
}

/** A schedule has at most one planned change, so editing continues with it. */
export function draftOf(schedule: Schedule): ScheduleDraft {
  const { name, version, owners, planned, nextHandoff } = schedule;
  const { timeZone, layers } = planned?.settings ?? schedule;
  const time = planned?.effectiveTime ?? nextHandoff;
  const current = schedule.layers.map((layer) => ({ layer, timeZone: schedule.timeZone }));
  // A planned layer that continues a current one must still do so if the change moves to another time.
  const savedOf = (own: ZonedLayer, at: number) =>
    (planned &&
      [...current.slice(at), ...current.slice(0, at)].find(
        (one) =>
          one.layer.people.some((person) => own.layer.people.includes(person)) &&
          continuedStart(one, own, planned.effectiveTime) === own.layer.start,
      )) ??
    own;
  return {
    name,
    timeZone,
    version,
    owners,
    layers: layers.map((layer, at) => layerDraftOf(layer, at, savedOf({ layer, timeZone }, at))),
    timing: time === nextHandoff ? 'handoff' : 'date',
    effectiveDate: time === undefined ? '' : fieldValue(time),
  };
}

function layerDraftOf(layer: Layer, key: number, saved: ZonedLayer | undefined): LayerDraft {
  const { people, start, turnHours, restrictions } = layer;
  const unit = turnHours % 168 === 0 ? 'weeks' : turnHours % 24 === 0 ? 'days' : 'hours';
  return {
    key,
    people,
    length: turnHours === 168 ? 'weekly' : turnHours === 24 ? 'daily' : 'custom',
    count: String(turnHours / unitHours[unit]),
    unit,
    date: undefined,
    time: start.slice(-5),
    saved,
    begins: layer.from ?? '',
    ends: layer.end ?? '',
    isAlongside: layer.alongside === true,
    skips: layer.skipsUncovered === true,
    ...hoursOf(restrictions),
  };
}

/** The simplest fields that express these windows. */
export function hoursOf(restrictions: readonly WeeklyWindow[]): HoursDraft {
  const shown: readonly WeeklyWindow[] = restrictions.length > 0 ? restrictions : presets.officeHours;
  const windows = shown.map(([start, end]) => [weekTimeOf(start), weekTimeOf(end)] as const);
  const daily = {
    days: [...new Set(windows.map(([{ day }]) => day))],
    from: windows[0]?.[0].time ?? '',
    until: windows[0]?.[1].time ?? '',
  };
  const matches = (other: readonly WeeklyWindow[]) =>
    other.map(String).sort().join() === restrictions.map(String).sort().join();
  const preset = (Object.keys(presets) as (keyof typeof presets)[]).find((name) => matches(presets[name]));
  return { ...daily, windows, hours: preset ?? (matches(dailyWindows(daily)) ? 'daily' : 'custom') };
}

function weekTimeOf(minutes: number): WeekTime {
  return {
    day: Math.floor(minutes / minutesPerDay),
    time: new Date(minutes * 60_000).toISOString().slice(11, 16),
  };
}

function minutesOf({ day, time }: WeekTime): number {
  return (day * minutesPerDay + Date.parse(`1970-01-01T${time}Z`) / 60_000) % minutesPerWeek;
}

/** A window that doesn't end later on its day ends on the next one. */
function dailyWindows({
  days,
  from,
  until,
}: Pick<LayerDraft, 'days' | 'from' | 'until'>): readonly WeeklyWindow[] {
  return days
    .toSorted((a, b) => a - b)
    .map((day) => [
      minutesOf({ day, time: from }),
      minutesOf({ day: until > from ? day : day + 1, time: until }),
    ]);
}

export function restrictionsOf(layer: HoursDraft): readonly WeeklyWindow[] {
  if (layer.hours === 'daily') return dailyWindows(layer);
  if (layer.hours !== 'custom') return presets[layer.hours];
  return layer.windows.map(([from, until]) => [minutesOf(from), minutesOf(until)]);
}

export function turnHoursOf({ length, count, unit }: LayerDraft): number {
  return { daily: 24, weekly: 168, custom: Number(count) * unitHours[unit] }[length];
}

/** Whether a turn can lie entirely outside the layer's hours. */
export function canSkip(layer: LayerDraft): boolean {
  return layer.hours !== 'always' && turnHoursOf(layer) < 168;
}

/** The chosen date, or else the saved one. A new layer starts at its latest handoff: a Monday for turns of whole weeks. */
export function startDateOf(layer: LayerDraft, timeZone: string, time: number): string {
  const known = layer.date ?? layer.saved?.layer.start.slice(0, 10);
  if (known !== undefined) return known;
  const local = zonedText(time, timeZone);
  const date = new Date(`${local.slice(0, 10)}T00:00Z`);
  if (local.slice(11, 16) < layer.time) date.setUTCDate(date.getUTCDate() - 1);
  if (turnHoursOf(layer) % 168 === 0) date.setUTCDate(date.getUTCDate() - ((date.getUTCDay() + 6) % 7));
  return date.toISOString().slice(0, 10);
}

/**
 * `time`: when the layer takes effect. Undefined while a field is empty or half typed. The server checks everything else.
 */
export function layerOf(draft: LayerDraft, timeZone: string, time: number): Layer | undefined {
  const { people, saved, begins, ends } = draft;
  const start = `${startDateOf(draft, timeZone, time)}T${draft.time}`;
  const [turnHours, restrictions] = [turnHoursOf(draft), restrictionsOf(draft)];
  const hasTurns = Number.isInteger(turnHours) && turnHours > 0 && turnHours < 2 ** 32;
  // No windows would mean around the clock.
  const hasHours =
    draft.hours === 'always' || (restrictions.length > 0 && !restrictions.flat().some(Number.isNaN));
  if (!hasTurns || !hasHours || Number.isNaN(Date.parse(`${start}Z`))) return undefined;
  const layer: Layer = {
    people,
    start,
    turnHours,
    restrictions,
    ...(begins !== '' && { from: begins }),
    ...(ends !== '' && { end: ends }),
    ...(draft.isAlongside && { alongside: true }),
    ...((draft.skips ?? canSkip(draft)) && { skipsUncovered: true }),
  };
  const continues = saved && draft.date === undefined && people.length > 0;
  return continues && turnHours <= scheduleLimits.maxTurnHours
    ? { ...layer, start: continuedStart(saved, { layer, timeZone }, time) }
    : layer;
}

/** `time`: when they take effect. Undefined while a layer is incomplete or has no people. */
export function settingsOf(draft: ScheduleDraft, time: number): ScheduleSettings | undefined {
  const { name, timeZone, owners } = draft;
  const layers = draft.layers.flatMap((layer) =>
    layer.people.length > 0 ? (layerOf(layer, timeZone, time) ?? []) : [],
  );
  if (layers.length < draft.layers.length) return undefined;
  return { name: name.trim().replace(/^@/, ''), timeZone, owners, layers };
}

/** A schedule whose layers have all ended has no next handoff. */
export function timingOf({ timing }: ScheduleDraft, saved: Schedule | undefined): ScheduleDraft['timing'] {
  return timing === 'handoff' && saved?.nextHandoff === undefined ? 'now' : timing;
}

/** Undefined means at once. NaN while the date is half typed. */
export function effectiveTimeOf(draft: ScheduleDraft, saved: Schedule | undefined): number | undefined {
  const timing = timingOf(draft, saved);
  if (timing !== 'date') return timing === 'handoff' ? saved?.nextHandoff : undefined;
  // The field has no seconds, and can't say which of the two hours is meant when clocks go back.
  const exact = saved?.planned?.effectiveTime;
  return exact !== undefined && draft.effectiveDate === fieldValue(exact)
    ? exact
    : timeOfField(draft.effectiveDate);
}

/** Undefined while the form is incomplete. An edit of the owners alone plans nothing. */
export function editOf(draft: ScheduleDraft, saved: Schedule | undefined, now: number): Edit | undefined {
  const effectiveTime = effectiveTimeOf(draft, saved);
  if (effectiveTime !== undefined && timingOf(draft, saved) === 'date' && !(effectiveTime > now))
    return undefined;
  const settings = settingsOf(draft, Math.max(now, effectiveTime ?? now));
  if (!settings) return undefined;
  const isSame = saved !== undefined && rotationsOf(saved) === rotationsOf(settings);
  return isSame || effectiveTime === undefined ? { settings } : { settings, effectiveTime };
}

/** A text that is equal for settings with the same layers and time zone. */
function rotationsOf({ timeZone, layers }: ScheduleSettings): string {
  const fields = layers.map(({ restrictions, ...rest }) => [
    restrictions.map(String).sort(),
    Object.entries(rest).sort(),
  ]);
  return JSON.stringify([timeZone, fields]);
}

/** Moves an item one place up (-1) or down (1). */
export function moved<T>(items: readonly T[], at: number, step: number): readonly T[] {
  return items.toSpliced(at, 1).toSpliced(Math.max(0, at + step), 0, ...items.slice(at, at + 1));
}
