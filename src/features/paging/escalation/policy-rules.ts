import { ChatError } from '../../../chat/errors/chat-error.js';
import { checkedTeamName, readTeams } from '../../../chat/people/team-lookup.js';
import { foldUsername, validateUsername } from '../../../chat/people/username.js';
import { teamNamesIn } from '../../../chat/urgent/step-teams.js';
import { urgentLimits, type EscalationRules, type EscalationStep } from '../../../model/content/urgent.js';
import type { Store } from '../../../storage/kv/store.js';
import { escalationReasons } from './reasons.js';

export type CheckedStep = Omit<EscalationStep, 'teamsWithheld'> & { readonly hookId: string };

/** What is off is undefined. */
export type CheckedRules = Omit<EscalationRules, 'steps'> & { readonly steps: readonly CheckedStep[] };

/** Validates what channels' own and shared policies have in common. Folds the names, and removes duplicates. */
export function checkedRules(rules: EscalationRules): CheckedRules {
  const { repeatSeconds, steps, pageAgainSeconds, repeats } = rules;
  const { repeatAfterSeconds = urgentLimits.defaultRepeatAfterSeconds } = rules;
  if (!isValid(rules)) throw new ChatError(escalationReasons.ESCALATION_POLICY_INVALID);
  if (
    pageAgainSeconds &&
    !isBetween(pageAgainSeconds, urgentLimits.minPageAgainSeconds, urgentLimits.maxPageAgainSeconds)
  )
    throw new ChatError(escalationReasons.ESCALATION_PAGE_AGAIN_INVALID);
  if (
    repeats &&
    !(
      steps.length > 0 &&
      isBetween(repeats, 1, urgentLimits.maxPolicyRepeats) &&
      isBetween(repeatAfterSeconds, urgentLimits.minRepeatAfterSeconds, urgentLimits.maxRepeatAfterSeconds)
    )
  )
    throw new ChatError(escalationReasons.ESCALATION_REPEATS_INVALID);
  return {
    repeatSeconds,
    steps: steps.map(normalized),
    pageAgainSeconds: pageAgainSeconds === 0 ? undefined : pageAgainSeconds,
    repeats: repeats === 0 ? undefined : repeats,
    repeatAfterSeconds: repeats ? repeatAfterSeconds : undefined,
  };
}

/** Throws TEAM_NOT_FOUND or ESCALATION_NEXT_NEEDS_SCHEDULE. */
export async function requireTeams(store: Store, steps: readonly CheckedStep[], time: number): Promise<void> {
  const names = teamNamesIn(steps);
  const found = new Map((await readTeams(store, names, time)).map((team) => [team.name, team]));
  for (const about of names) if (!found.has(about)) throw new ChatError('TEAM_NOT_FOUND', { about });
  for (const about of steps.flatMap(({ nextIn = [] }) => nextIn))
    if (!found.get(about)?.isSchedule)
      throw new ChatError(escalationReasons.ESCALATION_NEXT_NEEDS_SCHEDULE, { about });
}

function isValid({ repeatSeconds, steps }: EscalationRules): boolean {
  const { minRepeatSeconds, maxRepeatSeconds, maxSteps, maxStepSeconds, maxNames } = urgentLimits;
  return (
    isBetween(repeatSeconds, minRepeatSeconds, maxRepeatSeconds) &&
    steps.length <= maxSteps &&
    steps.every(
      ({ afterSeconds, people, teams, nextIn = [], email, hookId }, i) =>
        isBetween(afterSeconds, (steps[i - 1]?.afterSeconds ?? -1) + 1, maxStepSeconds) &&
        isBetween(people.length + teams.length + nextIn.length, email || hookId ? 0 : 1, maxNames),
    )
  );
}

function isBetween(value: number, min: number, max: number): boolean {
  return Number.isInteger(value) && value >= min && value <= max;
}

export function normalized({
  afterSeconds,
  people,
  teams,
  nextIn = [],
  email,
  hookId = '',
}: EscalationStep): CheckedStep {
  for (const name of people) validateUsername(name, true);
  return {
    afterSeconds,
    people: [...new Set(people.map(foldUsername))],
    teams: [...new Set(teams.map(checkedTeamName))],
    email,
    hookId,
    ...(nextIn.length > 0 && { nextIn: [...new Set(nextIn.map(checkedTeamName))] }),
  };
}
