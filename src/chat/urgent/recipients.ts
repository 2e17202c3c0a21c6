import { isBot } from '../../model/bots.js';
import type { Store } from '../../storage/kv/store.js';
import type { Time } from '../context/types.js';
import { foldUsername } from '../people/username.js';
import { read } from '../store-access/read-rows.js';
import type { MemberRecord } from '../tables/group-tables.js';
import type { PolicyStep } from '../tables/policy-tables.js';
import { tables } from '../tables/tables.js';
import type { TeamRecord } from '../tables/team-tables.js';
import { readStepTeams } from './step-teams.js';

/** Leaves out bots, and accounts that are disabled or deleted. */
export async function activePeople<T extends { readonly accountId: string; readonly username: string }>(
  store: Store,
  all: readonly T[],
): Promise<readonly T[]> {
  const people = all.filter(({ username }) => !isBot(username));
  const profiles = await read(
    store,
    people.map(({ accountId }) => tables.profile.at(accountId)),
  );
  return people.filter((_, i) => profiles[i]?.record.state === 'active');
}

/** The active members of a group among these people and teams, each once. */
export async function membersNamed(
  store: Store,
  groupId: string,
  people: readonly string[],
  teams: readonly TeamRecord[] = [],
): Promise<readonly MemberRecord[]> {
  const named = new Set(people.map(foldUsername));
  const inTeams = teams.flatMap(({ members }) => members);
  // A team can still list a deleted account, whose name belongs to somebody else by now.
  const ids = new Set(inTeams.map(([accountId]) => accountId));
  const names = new Set([...named, ...inTeams.map(([, username]) => foldUsername(username))]);
  const rows = await read(
    store,
    [...names].map((name) => tables.member.at(groupId, name)),
  );
  const members = rows
    .flatMap((row) => row?.record ?? [])
    .filter((one) => one.state === 'in' && (ids.has(one.accountId) || named.has(foldUsername(one.username))));
  return activePeople(store, members);
}

/** The active members of a group among these numbers. */
export async function membersNumbered(
  store: Store,
  groupId: string,
  numbers: readonly number[],
): Promise<readonly MemberRecord[]> {
  const rows = await read(
    store,
    numbers.map((number) => tables.person.at(groupId, number)),
  );
  const people = rows.flatMap((row) => (row ? row.record.username || [] : []));
  const wanted = new Set(numbers);
  return (await membersNamed(store, groupId, people)).filter(({ number }) => wanted.has(number));
}

/** The active members of a group whom a step names, each once. Its schedules stand for whoever is on call at `time`. */
export async function membersOfStep(
  store: Store,
  groupId: string,
  step: PolicyStep,
  time: Time,
): Promise<readonly MemberRecord[]> {
  const { people } = step;
  const inTeams = await membersNamed(store, groupId, [], await readStepTeams(store, [step], time));
  return [
    ...(await membersNumbered(store, groupId, people)),
    ...inTeams.filter(({ number }) => !people.includes(number)),
  ];
}

/** Those of these numbers who are no active members any more. A block does not count, since that would reveal it. */
export async function departedAmong(
  store: Store,
  groupId: string,
  numbers: readonly number[],
): Promise<readonly number[]> {
  const present = new Set((await membersNumbered(store, groupId, numbers)).map(({ number }) => number));
  return numbers.filter((number) => !present.has(number));
}
