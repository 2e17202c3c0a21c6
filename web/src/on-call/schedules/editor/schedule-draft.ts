// The editor's fields, and how they map to a schedule's settings. Times of day are texts such as `09:00`.
import {
  minutesPerDay,
  minutesPerWeek,
  restrictionPresets,
} from '../../../../../src/model/content/on-call.js';
import type {
  Layer,
  Schedule,
  ScheduleSettings,
  WeeklyWindow,
} from '../../../../../src/model/content/on-call.js';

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
  /** Undefined until the user picks one. Until then, the first person's turn is the current one. */
  readonly date: string | undefined;
  readonly time: string;
};

/** `version`: the one that is being edited, or 0 for a new schedule. */
export type ScheduleDraft = Omit<ScheduleSettings, 'layers'> & {
  readonly version: number;
  readonly layers: readonly LayerDraft[];
};

export function newLayer(key: number, people: readonly string[] = []): LayerDraft {
  return {
    ...layerDraftOf({ people, start: 'T09:00', turnHours: 168, restrictions: [] }, key),
    date: undefined,
  };
}

export function newDraft(username: string, timeZone: string): ScheduleDraft {
  return { name: '', timeZone, version: 0, owners: [username], layers: [newLayer(0, [username])] };
}

export function draftOf({ name, timeZone, version, owners, layers }: Schedule): ScheduleDraft {
  return { name, timeZone, version, owners, layers: layers.map(layerDraftOf) };
}

function layerDraftOf({ people, start, turnHours, restrictions }: Layer, key: number): LayerDraft {
  const [date, time = ''] = start.split('T');
  const unit = turnHours % 168 === 0 ? 'weeks' : turnHours % 24 === 0 ? 'days' : 'hours';
  const length = turnHours === 168 ? 'weekly' : turnHours === 24 ? 'daily' : 'custom';
  const count = String(turnHours / unitHours[unit]);
  return { key, people, length, count, unit, date, time, ...hoursOf(restrictions) };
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

/** The chosen date, or else that of the latest handoff: a Monday for turns of whole weeks. */
export function startDateOf(layer: LayerDraft, timeZone: string, now: number): string {
  if (layer.date !== undefined) return layer.date;
  const [today = '', time = ''] = localNow(timeZone, now).split(' ');
  const date = new Date(`${today}T00:00Z`);
  if (time < layer.time) date.setUTCDate(date.getUTCDate() - 1);
  if (turnHoursOf(layer) % 168 === 0) date.setUTCDate(date.getUTCDate() - ((date.getUTCDay() + 6) % 7));
  return date.toISOString().slice(0, 10);
}

/** For example `2027-01-04 09:00`, which is how Swedish writes it. */
function localNow(timeZone: string, now: number): string {
  try {
    return new Intl.DateTimeFormat('sv', { timeZone, dateStyle: 'short', timeStyle: 'short' }).format(now);
  } catch {
    // The zone is newer than this browser.
    return new Date(now).toISOString().replace('T', ' ');
  }
}

/** Undefined while a field is empty or half typed. The server checks everything else. */
export function layerOf(draft: LayerDraft, timeZone: string, now: number): Layer | undefined {
  const start = `${startDateOf(draft, timeZone, now)}T${draft.time}`;
  const [turnHours, restrictions] = [turnHoursOf(draft), restrictionsOf(draft)];
  const hasTurns = Number.isInteger(turnHours) && turnHours > 0 && turnHours < 2 ** 32;
  // No windows would mean around the clock.
  const hasHours =
    draft.hours === 'always' || (restrictions.length > 0 && !restrictions.flat().some(Number.isNaN));
  const isComplete = hasTurns && hasHours && !Number.isNaN(Date.parse(`${start}Z`));
  return isComplete ? { people: draft.people, start, turnHours, restrictions } : undefined;
}

/** Undefined while a layer is incomplete or has no people. */
export function settingsOf(draft: ScheduleDraft, now: number): ScheduleSettings | undefined {
  const { name, timeZone, owners } = draft;
  const layers = draft.layers.flatMap((layer) =>
    layer.people.length > 0 ? (layerOf(layer, timeZone, now) ?? []) : [],
  );
  if (layers.length < draft.layers.length) return undefined;
  return { name: name.trim().replace(/^@/, ''), timeZone, owners, layers };
}

/** Moves an item one place up (-1) or down (1). */
export function moved<T>(items: readonly T[], at: number, step: number): readonly T[] {
  return items.toSpliced(at, 1).toSpliced(Math.max(0, at + step), 0, ...items.slice(at, at + 1));
}
