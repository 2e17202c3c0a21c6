import type { Store } from '../../storage/kv/store.js';
import type { Time } from '../context/types.js';
import { readAvailable } from '../people/schedule-lookup.js';
import { readNextInRotation, readTeams, readWholeTeams, type FoundTeam } from '../people/team-lookup.js';
import type { PolicyStep } from '../tables/policy-tables.js';

/** People whom a step names without their numbers in the channel. */
export type StepTeam = FoundTeam & {
  /**
   * 'next': a schedule that stands for the person whose turn comes next. 'named': the people of a shared policy, under the
   * policy's name. 'shared': a team in a shared policy.
   */
  readonly kind?: 'next' | 'named' | 'shared';
};

export type StepNames = Pick<PolicyStep, 'teams' | 'nextIn' | 'shared'>;

/** Everybody in the steps at `time`, except for the members whom a channel's own policy names. */
export async function readStepTeams(
  store: Store,
  steps: readonly StepNames[],
  time: Time,
): Promise<readonly StepTeam[]> {
  return findStepTeams(store, steps, time, readTeams, readNextInRotation);
}

/** Like `readStepTeams`, but a schedule's members are all who can be on call from `time` on. */
export async function readWholeStepTeams(
  store: Store,
  steps: readonly StepNames[],
  time: Time,
): Promise<readonly StepTeam[]> {
  return findStepTeams(store, steps, time, readWholeTeams, readWholeTeams);
}

/** The names of the teams and schedules in the steps, each once. */
export function teamNamesIn(steps: readonly StepNames[]): readonly string[] {
  return [...new Set(steps.flatMap(({ teams, nextIn = [] }) => [...teams, ...nextIn]))];
}

async function findStepTeams(
  store: Store,
  steps: readonly StepNames[],
  time: Time,
  readCurrent: typeof readTeams,
  readNext: typeof readTeams,
): Promise<readonly StepTeam[]> {
  const current = await readCurrent(store, [...new Set(steps.flatMap(({ teams }) => teams))], time);
  const next = await readNext(store, [...new Set(steps.flatMap(({ nextIn = [] }) => nextIn))], time);
  const sharedNames = new Set(steps.flatMap(({ teams, shared }) => (shared ? teams : [])));
  const isShared = (team: FoundTeam): boolean => !team.isSchedule && sharedNames.has(team.name);
  const named = steps.flatMap(({ shared }) => (shared?.accountIds.length ? shared : []));
  const available = await readAvailable(store, [
    ...named.flatMap(({ accountIds }) => accountIds),
    ...current.filter(isShared).flatMap(({ members }) => members.map(([id]) => id)),
  ]);
  const membersAmong = (ids: readonly string[]): FoundTeam['members'] =>
    ids.filter((id) => available.has(id)).map((id) => [id, available.get(id) ?? '', '']);
  return [
    ...current.filter((team) => !isShared(team)),
    ...next.flatMap((team): StepTeam | [] => (team.isSchedule ? { ...team, kind: 'next' } : [])),
    ...named.map(({ name, accountIds }): StepTeam => ({
      name,
      members: membersAmong(accountIds),
      kind: 'named',
    })),
    ...current.filter(isShared).map(({ name, members }): StepTeam => ({
      name,
      members: membersAmong(members.map(([id]) => id)),
      kind: 'shared',
    })),
  ];
}
