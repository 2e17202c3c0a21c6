import type { Store } from '../../storage/kv/store.js';
import type { Time } from '../context/types.js';
import { read, readRows } from '../store-access/read-rows.js';
import { teamOfEntry, type ScheduleRecord } from '../tables/schedule-tables.js';
import { tables } from '../tables/tables.js';
import { Rota } from './rota.js';

type Reader = Pick<Store, 'read'>;

/** Adds to each schedule its teams, and its overrides and past settings that end after `since`. */
export async function readRotas(
  store: Reader,
  schedules: readonly ScheduleRecord[],
  since: Time,
): Promise<readonly Rota[]> {
  const [first, last] = [Math.max(0, Math.floor(since) + 1), Number.MAX_SAFE_INTEGER];
  const rows = await read(
    store,
    schedules.map(
      ({ name }) =>
        [
          tables.override.between([name, first], [name, last]),
          tables.pastSettings.between([name, first], [name, last]),
        ] as const,
    ),
  );
  const rotas = schedules.map((schedule, i) => {
    const [overrides = [], history = []] = rows[i] ?? [];
    return new Rota(
      schedule,
      overrides.map(({ record }) => record),
      history.map(({ record }) => record),
    );
  });
  return withTeams(store, rotas);
}

/** Reads the teams that the rotas name, and don't have yet. */
export async function withTeams(store: Reader, rotas: readonly Rota[]): Promise<readonly Rota[]> {
  const missing = rotas.map(({ schedule, history, teams }) => {
    const layers = [
      ...schedule.layers,
      ...(schedule.planned?.[2] ?? []),
      ...history.flatMap((one) => one.layers),
    ];
    const names = layers.flatMap(([entries]) => entries.flatMap((entry) => teamOfEntry(entry) ?? []));
    return [...new Set(names)].filter((name) => !teams.has(name));
  });
  const names = [...new Set(missing.flat())];
  if (names.length === 0) return rotas;
  const rows = await read(
    store,
    names.map((name) => tables.team.at(name)),
  );
  const members = new Map(names.map((name, i) => [name, rows[i]?.record.members.map(([id]) => id)]));
  return rotas.map((rota, i) => {
    const found = (missing[i] ?? []).map((name) => [name, members.get(name) ?? []] as const);
    return rota.with({ teams: new Map([...rota.teams, ...found]) });
  });
}

export async function readAllSchedules(store: Reader): Promise<readonly ScheduleRecord[]> {
  return (await readRows(store, tables.schedule.range())).map(({ record }) => record);
}

/** The usernames, by account id, of those who can be on call: they aren't disabled, deleted or suspended. */
export async function readAvailable(
  store: Reader,
  accountIds: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const rows = await read(
    store,
    [...new Set(accountIds)].map((id) => [tables.profile.at(id), tables.suspension.at(id)] as const),
  );
  return new Map(
    rows.flatMap(([profile, suspension]) =>
      profile?.record.state === 'active' && !suspension ? [[profile.parts[0], profile.record.username]] : [],
    ),
  );
}

/** Whether a person is on call in any schedule. */
export async function isOnCall(store: Reader, accountId: string, time: Time): Promise<boolean> {
  const rotas = await readRotas(store, await readAllSchedules(store), time);
  const own = rotas.filter((rota) => rota.candidatesAt(time).includes(accountId));
  const available = await readAvailable(
    store,
    own.flatMap((rota) => rota.candidatesAt(time)),
  );
  return own.some((rota) => rota.servingAt(time, available).includes(accountId));
}
