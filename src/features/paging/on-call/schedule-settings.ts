import { isDeepStrictEqual } from 'node:util';
import { ChatError, type FeatureReason } from '../../../chat/errors/chat-error.js';
import { readAvailable } from '../../../chat/people/schedule-lookup.js';
import { checkedTeamName, isTeamName } from '../../../chat/people/team-lookup.js';
import { foldUsername, validateUsername } from '../../../chat/people/username.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { teamOfEntry, type ScheduleRecord, type StoredLayer } from '../../../chat/tables/schedule-tables.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { isBot } from '../../../model/bots.js';
import { minutesPerWeek, scheduleLimits, type ScheduleSettings } from '../../../model/content/on-call.js';
import { WallClock } from '../../../platform/time/wall-clock.js';
import type { Store } from '../../../storage/kv/store.js';
import { onCallReasons } from './reasons.js';
import { toStoredLayer } from './stored-layer.js';

/** Throws SCHEDULE_NOT_FOUND. */
export async function requireSchedule(store: Store, given: string): Promise<RowOf<typeof tables.schedule>> {
  const name = foldUsername(given);
  const row = isTeamName(name) ? await readRow(store, tables.schedule.at(name)) : undefined;
  if (!row) throw new ChatError(onCallReasons.SCHEDULE_NOT_FOUND);
  return row;
}

/** Undefined for a valid layer. Its people can be names or ids. */
export function problemOfLayer([people, start, turnHours, windows, options]: StoredLayer):
  | FeatureReason
  | undefined {
  const { maxTurns, maxTurnHours, maxWindows } = scheduleLimits;
  if (!isWithin(people.length, 1, maxTurns) || !isWithin(turnHours, 1, maxTurnHours))
    return onCallReasons.SCHEDULE_LAYERS_INVALID;
  if (!isLocalTime(start)) return onCallReasons.SCHEDULE_START_INVALID;
  const [from = '', end = ''] = options ?? [];
  if (
    ![from, end].every((time) => time === '' || isLocalTime(time)) ||
    (end !== '' && (end <= start || end <= from))
  )
    return onCallReasons.SCHEDULE_END_INVALID;
  const areValid = windows.every(
    (window) => window[0] !== window[1] && window.every((minute) => isWithin(minute, 0, minutesPerWeek - 1)),
  );
  return areValid && windows.length <= maxWindows ? undefined : onCallReasons.SCHEDULE_RESTRICTIONS_INVALID;
}

/**
 * Validates settings and looks up their people. Those who are in `before` can stay even if they couldn't be added now, so
 * that one disabled account doesn't block every edit.
 */
export async function toRecord(
  store: Store,
  settings: ScheduleSettings,
  before?: ScheduleRecord,
): Promise<ScheduleRecord> {
  const name = checkedTeamName(settings.name);
  const timeZone = WallClock.zoneNamed(settings.timeZone);
  if (timeZone === undefined) throw new ChatError(onCallReasons.SCHEDULE_ZONE_UNKNOWN);
  if (!isWithin(settings.layers.length, 1, scheduleLimits.maxLayers))
    throw new ChatError(onCallReasons.SCHEDULE_LAYERS_INVALID);
  if (settings.owners.length > scheduleLimits.maxOwners)
    throw new ChatError(onCallReasons.SCHEDULE_OWNERS_TOO_MANY);
  for (const layer of settings.layers) {
    const problem = problemOfLayer(toStoredLayer(layer));
    if (problem) throw new ChatError(problem);
  }
  const names = settings.layers.flatMap(({ people }) => people).filter((one) => one !== '');
  const earlier = [...(before?.layers ?? []), ...(before?.planned?.[2] ?? [])].flatMap(
    ([entries]) => entries,
  );
  const teams = await findTeams(store, names, earlier);
  const isTeam = (one: string): boolean => teams.has(foldUsername(one));
  const people = [...names.filter((one) => !isTeam(one)), ...settings.owners];
  const idOf = await findPeople(store, people, [...(before?.ownerIds ?? []), ...earlier]);
  const entryOf = (one: string): string => (isTeam(one) ? `@${foldUsername(one)}` : idOf(one));
  const record = {
    name,
    timeZone,
    layers: settings.layers.map((layer) => toStoredLayer(layer, entryOf)),
    ownerIds: [...new Set(settings.owners.map(idOf))],
    version: (before?.version ?? 0) + 1,
    lastOverride: before?.lastOverride ?? 0,
  };
  // Teams can grow past the limits, which must not block a change of the owners.
  if (!isDeepStrictEqual(record.layers, before?.layers) && isTooLarge(record.layers, teams))
    throw new ChatError(onCallReasons.SCHEDULE_TOO_LARGE);
  return record;
}

/** The members' ids of the teams among these names. A deleted team can stay if it's among the `earlier` entries. */
async function findTeams(
  store: Store,
  names: readonly string[],
  earlier: readonly string[],
): Promise<ReadonlyMap<string, readonly string[]>> {
  const folded = [...new Set(names.map(foldUsername))].filter(isTeamName);
  const rows = await read(
    store,
    folded.map((name) => tables.team.at(name)),
  );
  return new Map(
    folded.flatMap((name, i) => {
      const members = rows[i]?.record.members ?? (earlier.includes(`@${name}`) ? [] : undefined);
      return members ? [[name, members.map(([id]) => id)] as const] : [];
    }),
  );
}

/** Computing shifts takes a step for each person on call at each boundary, and blocks the node meanwhile. */
function isTooLarge(layers: readonly StoredLayer[], teams: ReadonlyMap<string, readonly string[]>): boolean {
  const peopleOf = (entry: string): readonly string[] => teams.get(teamOfEntry(entry) ?? '') ?? [entry];
  let [boundaries, replacing, alongside] = [0, 0, 0];
  for (const [entries, , turnHours, windows, options] of layers) {
    const size = Math.max(...entries.map((entry) => peopleOf(entry).length));
    boundaries += minutesPerWeek / 60 / turnHours + 2 * windows.length;
    if (options?.[2]) alongside += size;
    else replacing = Math.max(replacing, size);
  }
  const people = new Set([...new Set(layers.flatMap(([entries]) => entries))].flatMap(peopleOf));
  const { maxPeople, maxWeeklyLoad } = scheduleLimits;
  return people.size > maxPeople || boundaries * (replacing + alongside) > maxWeeklyLoad;
}

/**
 * Returns a lookup from these usernames to account ids. Throws ACCOUNT_NOT_FOUND, or SCHEDULE_PERSON_INVALID unless the
 * account is among `exemptIds`.
 */
export async function findPeople(
  store: Store,
  usernames: readonly string[],
  exemptIds: readonly string[] = [],
): Promise<(username: string) => string> {
  for (const name of usernames) validateUsername(name, true);
  const names = [...new Set(usernames.map(foldUsername))];
  const rows = await read(
    store,
    names.map((name) => tables.account.at(name)),
  );
  const available = await readAvailable(
    store,
    rows.flatMap((row) => row?.record.id ?? []),
  );
  const ids = new Map<string, string>();
  for (const [i, about] of names.entries()) {
    const account = rows[i]?.record;
    if (!account || account.state === 'deleting' || account.state === 'reserved')
      throw new ChatError('ACCOUNT_NOT_FOUND', { about });
    const isEligible = available.has(account.id) && account.role !== 'guest' && !isBot(about);
    if (!isEligible && !exemptIds.includes(account.id))
      throw new ChatError(onCallReasons.SCHEDULE_PERSON_INVALID, { about });
    ids.set(about, account.id);
  }
  return (username) => ids.get(foldUsername(username)) ?? '';
}

function isLocalTime(text: string): boolean {
  const parsed = /^20\d\d-\d\d-\d\dT\d\d:\d\d$/.test(text) ? Date.parse(`${text}Z`) : NaN;
  // February 30 is parsed as a day in March.
  return !Number.isNaN(parsed) && new Date(parsed).toISOString().startsWith(text);
}

function isWithin(value: number, min: number, max: number): boolean {
  return Number.isInteger(value) && value >= min && value <= max;
}
