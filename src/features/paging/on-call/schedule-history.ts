// Keeps the past as it was. Whatever decides shifts (the settings, who is active, and the teams' members) is copied into a
// `pastSettings` row when it changes. Edits do that themselves. Accounts and teams change elsewhere, so a `seenRoster` row
// remembers their last state, and `ScheduleWatch` compares it with the present one.
import { isDeepStrictEqual } from 'node:util';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import type { Time } from '../../../chat/context/types.js';
import type { Rota } from '../../../chat/people/rota.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import type { Transaction } from '../../../chat/store-access/transaction.js';
import {
  recordAt,
  teamOfEntry,
  type PastSettings,
  type Roster,
  type ScheduleRecord,
} from '../../../chat/tables/schedule-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { scheduleLimits } from '../../../model/content/on-call.js';
import { day } from '../../../platform/time/durations.js';
import type { Store } from '../../../storage/kv/store.js';
import { Coverage } from './coverage.js';
import { onCallTables } from './tables.js';

/** A roster shares its row of 64 KiB with the layers. This many account ids take 28 KB. */
const maxRosterIds = 1_200;

function endOfHistory({ history }: Rota): Time {
  return history.at(-1)?.until ?? 0;
}

/** The accounts whose state decides the shifts since the history's last row. A replaced one decides who takes vacant turns. */
export function accountsInRoster(rota: Rota): readonly string[] {
  const since = endOfHistory(rota);
  const replaced = rota.overrides.flatMap(({ end, replaces }) => (end > since ? (replaces ?? []) : []));
  return [...new Set([...rota.participants(since), ...replaced])];
}

/** The present state of the people and teams that matter since the history's last row. Null if they are too many. */
export function rosterOf({ rota, available }: Coverage): Roster | null {
  const absent = accountsInRoster(rota).filter((id) => !available.has(id));
  const names = rota.entries(endOfHistory(rota)).flatMap((entry) => teamOfEntry(entry) ?? []);
  const teams = names.sort().map((name) => [name, rota.teams.get(name) ?? []] as const);
  return absent.length + teams.flat(2).length > maxRosterIds ? null : [absent.sort(), teams];
}

/** Undefined if none has been stored yet, as after an upgrade or an import. */
export async function readSeenRoster(store: Store, name: string): Promise<Roster | null | undefined> {
  return (await readRow(store, onCallTables.seenRoster.at(name)))?.record.roster;
}

export function putSeenRoster(tx: Pick<Transaction, 'put'>, coverage: Coverage): void {
  tx.put(onCallTables.seenRoster.at(coverage.schedule.name), { roster: rosterOf(coverage) });
}

type Closing = {
  readonly now: Time;
  /** As `readSeenRoster` has returned it. */
  readonly seen: Roster | null | undefined;
  readonly changesSettings: boolean;
};

/**
 * The rota with everything before `now` in its history, if the settings are about to change or the roster has changed.
 * Commit it with `putSeenRoster`. It also drops the oldest rows, so that no job has to.
 */
export function closePast(context: ChatContext, coverage: Coverage, closing: Closing): Rota {
  const { rota, schedule } = coverage;
  const present = rosterOf(coverage);
  const { now, seen: roster = present, changesSettings } = closing;
  const history = [...rota.history];
  const add = ({ timeZone, layers }: ScheduleRecord, until: Time): void => {
    // Another node's clock can be ahead.
    if (until > (history.at(-1)?.until ?? 0)) history.push({ until, timeZone, layers, roster });
  };
  const current = recordAt(schedule, now);
  if (schedule.planned && !current.planned) add(schedule, schedule.planned[0]);
  if (changesSettings || !isDeepStrictEqual(roster, present)) add(current, now);
  return rota.with({ schedule: current, history: newest(history, confirmedTime(context)) });
}

/** Like `Coverage.read`, with a change of accounts or teams that `ScheduleWatch` hasn't added to the history yet. */
export async function readWithPast(context: ChatContext, schedule: ScheduleRecord): Promise<Coverage> {
  const { store } = context;
  // First, so that a row that is added meanwhile is in the history, and isn't missed by both reads.
  const seen = await readSeenRoster(store, schedule.name);
  const coverage = await Coverage.read(store, schedule);
  if (seen === undefined || isDeepStrictEqual(seen, rosterOf(coverage))) return coverage;
  return Coverage.of(
    store,
    closePast(context, coverage, { now: context.now(), seen, changesSettings: false }),
  );
}

/** Whether shifts after `since` follow today's people, because a roster was too large to store. */
export function lacksRoster(coverage: Coverage, since: Time): boolean {
  return !rosterOf(coverage) || coverage.rota.history.some(({ until, roster }) => until > since && !roster);
}

function newest(history: readonly PastSettings[], now: Time): readonly PastSettings[] {
  const { historyDays, maxPastEntries, maxPastSettingsBytes } = scheduleLimits;
  let bytes = 0;
  const lastDropped = history.findLastIndex((one) => {
    bytes += tables.pastSettings.at('', one.until).with(one).value.length;
    return bytes > maxPastSettingsBytes || one.until <= now - historyDays * day;
  });
  return history.slice(lastDropped + 1).slice(-maxPastEntries);
}
