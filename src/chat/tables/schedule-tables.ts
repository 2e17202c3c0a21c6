import type { WeeklyWindow } from '../../model/content/on-call.js';
import type { Time } from '../context/types.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds, optionalSince, type RecordOf } from './record.js';
import { defineTable } from './table.js';

const { text, number, time, flag, listOf, maybe } = kinds;

/** See `Layer` in src/model/content/on-call.ts. An entry is an account id, `@` and a team's name, or '' for a vacant turn. */
export type StoredLayer = readonly [
  entries: readonly string[],
  start: string,
  turnHours: number,
  windows: readonly WeeklyWindow[],
  options?: LayerOptions,
];

/** Left out unless one of them is set. An unset time is empty. */
type LayerOptions = readonly [from: string, end: string, alongside: boolean, skipsUncovered: boolean];

/** The settings that decide the shifts. `layers`: the lowest first. */
export type StoredSettings = { readonly timeZone: string; readonly layers: readonly StoredLayer[] };

type StoredPlan = readonly [effectiveTime: Time, timeZone: string, layers: readonly StoredLayer[]];

/** Which of a schedule's people can't be on call, and the members of its teams. */
export type Roster = readonly [
  absentIds: readonly string[],
  teams: readonly (readonly [name: string, accountIds: readonly string[]])[],
];

/** What held until a time, since the previous row's. `roster` is null if it didn't fit. */
export type PastSettings = RecordOf<typeof pastSettingsRecord>;
const pastSettingsRecord = defineRecord('past settings of a schedule', {
  until: time,
  timeZone: text,
  layers: listOf(isLayer),
  roster: maybe(isRoster),
});

/** Rewritten with each change of its overrides, so that it guards their list. */
export type ScheduleRecord = RecordOf<typeof scheduleRecord>;
const scheduleRecord = defineRecord('on-call schedule', {
  name: text,
  /** The `StoredSettings`. */
  timeZone: text,
  layers: listOf(isLayer),
  ownerIds: listOf(text),
  /** Counts the edits, but not the overrides. */
  version: number,
  /** The number of the latest override. */
  lastOverride: number,
  /** It stays here after it has taken effect, until the history is next written. */
  planned: optionalSince(2, isPlan),
});

/** Among overlapping overrides, the one with the highest number counts. */
export type OverrideRecord = RecordOf<typeof overrideRecord>;
const overrideRecord = defineRecord('override of a schedule', {
  number,
  accountId: text,
  start: time,
  end: time,
  /** The id of the only account whose shifts it takes. */
  replaces: optionalSince(2, text),
});

/** The record with a planned change applied, if that has taken effect. It counts as an edit, so that older drafts fail. */
export function recordAt(schedule: ScheduleRecord, now: Time): ScheduleRecord {
  if (!schedule.planned || schedule.planned[0] > now) return schedule;
  const [, timeZone, layers] = schedule.planned;
  return { ...schedule, timeZone, layers, planned: undefined, version: schedule.version + 1 };
}

/** The team's name, if a layer's entry is a team. */
export function teamOfEntry(entry: string): string | undefined {
  return entry.startsWith('@') ? entry.slice(1) : undefined;
}

function isOptions(value: unknown): value is LayerOptions {
  return Array.isArray(value) && value.length === 4 && value.every((one, i) => (i < 2 ? text : flag)(one));
}

function isWindow(value: unknown): value is WeeklyWindow {
  return listOf(number)(value) && value.length === 2;
}

function isLayer(value: unknown): value is StoredLayer {
  return (
    Array.isArray(value) &&
    (value.length === 4 || (value.length === 5 && isOptions(value[4]))) &&
    listOf(text)(value[0]) &&
    text(value[1]) &&
    number(value[2]) &&
    listOf(isWindow)(value[3])
  );
}

function isPlan(value: unknown): value is StoredPlan | undefined {
  if (!Array.isArray(value)) return value === undefined;
  return value.length === 3 && number(value[0]) && text(value[1]) && listOf(isLayer)(value[2]);
}

export function isRoster(value: unknown): value is Roster {
  const isTeam = (team: unknown): team is Roster[1][number] =>
    Array.isArray(team) && team.length === 2 && text(team[0]) && listOf(text)(team[1]);
  return Array.isArray(value) && value.length === 2 && listOf(text)(value[0]) && listOf(isTeam)(value[1]);
}

export const scheduleTables = {
  schedule: defineTable({ key: keyIn.service<[name: string]>('oc'), record: scheduleRecord }),
  /** Ordered by their ends, so that a lookup skips those that are over. */
  override: defineTable({
    key: keyIn.service<[name: string, end: Time, number: number]>('oco'),
    record: overrideRecord,
  }),
  /** Ordered by their ends too. */
  pastSettings: defineTable({
    key: keyIn.service<[name: string, until: Time]>('ocp'),
    record: pastSettingsRecord,
  }),
  /** Who has reserved a name for a schedule. It outlasts the schedule, like the reservation. */
  scheduleCreator: defineTable({
    key: keyIn.service<[name: string]>('occ'),
    record: defineRecord('creator of a schedule', { accountId: text }),
  }),
};
