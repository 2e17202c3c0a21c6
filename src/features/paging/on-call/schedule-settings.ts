import { ChatError } from '../../../chat/errors/chat-error.js';
import type { FeatureReason } from '../../../chat/errors/chat-error.js';
import { readAvailable } from '../../../chat/people/schedule-lookup.js';
import { checkedTeamName, isTeamName } from '../../../chat/people/team-lookup.js';
import { foldUsername, validateUsername } from '../../../chat/people/username.js';
import { WallClock } from '../../../chat/people/wall-clock.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import type { ScheduleRecord, StoredLayer } from '../../../chat/tables/schedule-tables.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { isBot } from '../../../model/bots.js';
import { minutesPerWeek, scheduleLimits } from '../../../model/content/on-call.js';
import type { ScheduleSettings } from '../../../model/content/on-call.js';
import type { Store } from '../../../storage/kv/store.js';
import { onCallReasons } from './reasons.js';

/** Throws SCHEDULE_NOT_FOUND. */
export async function requireSchedule(store: Store, given: string): Promise<RowOf<typeof tables.schedule>> {
  const name = foldUsername(given);
  const row = isTeamName(name) ? await readRow(store, tables.schedule.at(name)) : undefined;
  if (!row) throw new ChatError(onCallReasons.SCHEDULE_NOT_FOUND);
  return row;
}

/** Undefined for a valid layer. Its people can be names or ids. */
export function problemOfLayer([people, start, turnHours, windows]: StoredLayer): FeatureReason | undefined {
  const { maxTurns, maxTurnHours, maxWindows } = scheduleLimits;
  if (!isWithin(people.length, 1, maxTurns) || !isWithin(turnHours, 1, maxTurnHours))
    return onCallReasons.SCHEDULE_LAYERS_INVALID;
  const parsed = /^20\d\d-\d\d-\d\dT\d\d:\d\d$/.test(start) ? Date.parse(`${start}Z`) : NaN;
  // February 30 is parsed as a day in March.
  if (Number.isNaN(parsed) || !new Date(parsed).toISOString().startsWith(start))
    return onCallReasons.SCHEDULE_START_INVALID;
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
  const named = settings.layers.map(({ people, start, turnHours, restrictions }): StoredLayer => [
    people,
    start,
    turnHours,
    restrictions,
  ]);
  for (const layer of named) {
    const problem = problemOfLayer(layer);
    if (problem) throw new ChatError(problem);
  }
  const people = named.flatMap(([names]) => names).filter((one) => one !== '');
  const present = before ? [...before.ownerIds, ...before.layers.flatMap(([ids]) => ids)] : [];
  const idOf = await findPeople(store, [...people, ...settings.owners], present);
  return {
    name,
    timeZone,
    layers: named.map(([names, ...rest]): StoredLayer => [names.map(idOf), ...rest]),
    ownerIds: [...new Set(settings.owners.map(idOf))],
    version: (before?.version ?? 0) + 1,
    lastOverride: before?.lastOverride ?? 0,
  };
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

function isWithin(value: number, min: number, max: number): boolean {
  return Number.isInteger(value) && value >= min && value <= max;
}
