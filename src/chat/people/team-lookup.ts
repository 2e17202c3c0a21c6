import { maxNameLength, namePattern } from '../../model/limits.js';
import { aliasesOfAll, bareName } from '../../model/markup/mentions.js';
import type { Team, TeamMember } from '../../model/teams.js';
import type { Store } from '../../storage/kv/store.js';
import { ChatError } from '../errors/chat-error.js';
import { tables } from '../tables/tables.js';
import type { TeamRecord } from '../tables/team-tables.js';
import { readAll } from '../store-access/read-all.js';
import { read, readRows } from '../store-access/read-rows.js';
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

/** The teams among these folded names, in their order. */
export async function readTeams(store: Reader, names: readonly string[]): Promise<readonly TeamRecord[]> {
  const rows = await readAll(
    store,
    names.filter(isTeamName).map((name) => ({ key: tables.team.key(name) })),
  );
  return rows.flat().map(({ value }) => tables.team.decode(value));
}

export async function readAllTeams(store: Reader): Promise<readonly TeamRecord[]> {
  return (await readRows(store, tables.team.range())).map(({ record }) => record);
}

/** The names of a person's teams. */
export async function teamsOf(store: Reader, accountId: string): Promise<readonly string[]> {
  const teams = await readAllTeams(store);
  return teams.filter(({ members }) => members.some(([id]) => id === accountId)).map(({ name }) => name);
}

/** Leaves out deleted accounts, whose usernames may belong to others by now. */
export async function toTeam(store: Reader, { name, members }: TeamRecord): Promise<Team> {
  const rows = await read(
    store,
    members.map(([accountId]) => tables.profile.at(accountId)),
  );
  return {
    name,
    members: members.flatMap(([accountId, username, source], i) => {
      const state = rows[i]?.record.state;
      if (!state || state === 'deleting') return [];
      return [{ accountId, username, synced: source !== '', disabled: state === 'disabled' }];
    }),
  };
}

/** A team as it is now. Checks no permission. Throws TEAM_NAME_INVALID or TEAM_NOT_FOUND. */
export async function resolveTeam(store: Reader, name: string): Promise<Team> {
  const [record] = await readTeams(store, [checkedTeamName(name)]);
  if (!record) throw new ChatError('TEAM_NOT_FOUND');
  return toTeam(store, record);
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
