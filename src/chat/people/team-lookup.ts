import { maxNameLength, namePattern } from '../../model/limits.js';
import { aliasesOfAll, bareName } from '../../model/markup/mentions.js';
import type { Team, TeamMember } from '../../model/teams.js';
import type { Store } from '../../storage/kv/store.js';
import type { Time } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { tables } from '../tables/tables.js';
import type { TeamRecord } from '../tables/team-tables.js';
import { read, readRows } from '../store-access/read-rows.js';
import type { Rota } from './rota.js';
import { readAvailable, readRotas } from './schedule-lookup.js';
import { foldUsername } from './username.js';

type Reader = Pick<Store, 'read'>;

/** Whether a team can have this folded name: `@name` must mean nothing else. */
export function isTeamName(name: string): boolean {
  const isWord = name.length <= maxNameLength && namePattern.test(name) && bareName(name) === name;
  return isWord && !['all', 'here', ...aliasesOfAll].includes(name);
}

/** The folded name. Throws TEAM_NAME_INVALID. */
export function checkedTeamName(given: string): string {
  const name = foldUsername(given);
  if (!isTeamName(name)) throw new ChatError('TEAM_NAME_INVALID');
  return name;
}

/** `isSchedule`: the name belongs to an on-call schedule, whose members are computed. `teams`: those that it names. */
export type FoundTeam = TeamRecord & { readonly isSchedule?: true; readonly teams?: readonly string[] };

/** The teams and schedules among these folded names, in their order. A schedule's members are whoever is on call at `time`. */
export async function readTeams(
  store: Reader,
  names: readonly string[],
  time: Time,
): Promise<readonly FoundTeam[]> {
  return findTeams(
    store,
    names,
    time,
    (rota) => rota.candidatesAt(time),
    (rota, active) => rota.servingAt(time, active),
  );
}

/** Like `readTeams`, but a schedule's members are those whose turn comes next, other than whoever is on call. */
export async function readNextInRotation(
  store: Reader,
  names: readonly string[],
  time: Time,
): Promise<readonly FoundTeam[]> {
  const candidatesOf = (rota: Rota): readonly string[] => [
    ...rota.participants(time),
    ...rota.candidatesAt(time),
  ];
  return findTeams(store, names, time, candidatesOf, (rota, active) => rota.nextInRotation(time, active));
}

/** Like `readTeams`, but a schedule's members are all who can be on call from `time` on. */
export async function readWholeTeams(
  store: Reader,
  names: readonly string[],
  time: Time,
): Promise<readonly FoundTeam[]> {
  return findTeams(store, names, time, (rota) => rota.participants(time));
}

/** Without a schedule among the names, this is one read. Default of `choose`: all active candidates. */
async function findTeams(
  store: Reader,
  names: readonly string[],
  time: Time,
  candidatesOf: (rota: Rota) => readonly string[],
  choose = (rota: Rota, active: ReadonlyMap<string, string>): readonly string[] =>
    candidatesOf(rota).filter((id) => active.has(id)),
): Promise<readonly FoundTeam[]> {
  const rows = await read(
    store,
    names.filter(isTeamName).map((name) => [tables.team.at(name), tables.schedule.at(name)] as const),
  );
  const schedules = rows.flatMap(([, schedule]) => schedule?.record ?? []);
  const rotas = await readRotas(store, schedules, time);
  const available = await readAvailable(store, rotas.flatMap(candidatesOf));
  return rows.flatMap(([team, schedule]): FoundTeam | [] => {
    const rota = schedule && rotas[schedules.indexOf(schedule.record)];
    if (!rota) return team?.record ?? [];
    const members = choose(rota, available).map((id) => [id, available.get(id) ?? '', ''] as const);
    return { name: rota.schedule.name, members, isSchedule: true, teams: [...rota.teams.keys()] };
  });
}

/** Leaves out schedules. */
export async function readAllTeams(store: Reader): Promise<readonly TeamRecord[]> {
  return (await readRows(store, tables.team.range())).map(({ record }) => record);
}

/** The names of a person's teams. */
export async function teamsOf(store: Reader, accountId: string): Promise<readonly string[]> {
  const teams = await readAllTeams(store);
  return teams.filter(({ members }) => members.some(([id]) => id === accountId)).map(({ name }) => name);
}

/** Leaves out deleted accounts, whose usernames may belong to others by now. */
export async function toTeam(store: Reader, { name, members, isSchedule }: FoundTeam): Promise<Team> {
  const rows = await read(
    store,
    members.map(([accountId]) => tables.profile.at(accountId)),
  );
  return {
    name,
    ...(isSchedule && { isSchedule }),
    members: members.flatMap(([accountId, username, source], i) => {
      const state = rows[i]?.record.state;
      if (!state || state === 'deleting') return [];
      return [{ accountId, username, synced: source !== '', disabled: state === 'disabled' }];
    }),
  };
}

/** Sorts the active members of a team by their state in a group. */
export async function teamInGroup(
  store: Reader,
  team: Team,
  groupId: string,
): Promise<Record<'present' | 'absent' | 'banned', readonly TeamMember[]>> {
  const active = team.members.filter(({ disabled }) => !disabled);
  const rows = await read(
    store,
    active.map(({ username }) => tables.member.at(groupId, foldUsername(username))),
  );
  const states = active.map(({ accountId }, i) => {
    const member = rows[i]?.record;
    return member?.accountId === accountId ? member.state : undefined;
  });
  return {
    present: active.filter((_, i) => states[i] === 'in'),
    absent: active.filter((_, i) => states[i] !== 'in' && states[i] !== 'banned'),
    banned: active.filter((_, i) => states[i] === 'banned'),
  };
}
