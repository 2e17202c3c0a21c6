import {
  urgentLimits,
  type EscalationRules,
  type EscalationStep,
} from '../../../../src/client/rpc/urgent-client.js';

/** A step as it is typed. */
export type StepDraft = {
  readonly key: number;
  readonly minutes: string;
  /** Usernames, and teams with `@` before their names. */
  readonly names: readonly string[];
  readonly nextIn: readonly string[];
  readonly teamsWithheld?: true;
  readonly email: boolean;
  /** Empty: none. */
  readonly hookId: string;
};

/** A policy as it is typed. Times are in minutes, and undefined is off. */
export type RulesDraft = {
  readonly repeat: string;
  readonly steps: readonly StepDraft[];
  readonly repeats: string | undefined;
  readonly repeatAfter: string;
  readonly pageAgain: string | undefined;
};

const suggestedGapSeconds = 300;

export function rulesDraftOf(rules: EscalationRules): RulesDraft {
  return {
    repeat: minutesOf(rules.repeatSeconds),
    steps: rules.steps.map(draftOf),
    repeats: rules.repeats ? String(rules.repeats) : undefined,
    repeatAfter: minutesOf(rules.repeatAfterSeconds ?? urgentLimits.defaultRepeatAfterSeconds),
    pageAgain: rules.pageAgainSeconds ? minutesOf(rules.pageAgainSeconds) : undefined,
  };
}

export function rulesOf({ repeat, steps, repeats, repeatAfter, pageAgain }: RulesDraft): EscalationRules {
  return {
    repeatSeconds: secondsOf(repeat),
    pageAgainSeconds: secondsOf(pageAgain ?? '0'),
    steps: steps.map(stepOf).sort((a, b) => a.afterSeconds - b.afterSeconds),
    ...(repeats !== undefined && steps.length > 0
      ? { repeats: Number(repeats), repeatAfterSeconds: secondsOf(repeatAfter) }
      : { repeats: 0 }),
  };
}

export function draftOf(
  { afterSeconds, people, teams, nextIn = [], teamsWithheld, email, hookId = '' }: EscalationStep,
  key: number,
): StepDraft {
  return {
    key,
    minutes: minutesOf(afterSeconds),
    names: [...teams.map((name) => `@${name}`), ...people],
    nextIn,
    ...(teamsWithheld && { teamsWithheld }),
    email,
    hookId,
  };
}

export function nextDraft(last: StepDraft | undefined): StepDraft {
  const afterSeconds = last ? secondsOf(last.minutes) + suggestedGapSeconds : 0;
  return draftOf({ afterSeconds, people: [], teams: [], email: false }, last ? last.key + 1 : 0);
}

export function stepOf({ minutes, names, nextIn, email, hookId }: StepDraft): EscalationStep {
  return {
    afterSeconds: secondsOf(minutes),
    people: names.filter((name) => !name.startsWith('@')),
    teams: names.flatMap((name) => (name.startsWith('@') ? name.slice(1) : [])),
    ...(nextIn.length > 0 && { nextIn }),
    email,
    ...(hookId !== '' && { hookId }),
  };
}

/** Two decimals are enough to get the same seconds back. */
export function minutesOf(seconds: number): string {
  return String(Number((seconds / 60).toFixed(2)));
}

export function secondsOf(minutes: string): number {
  return Math.round(Number(minutes) * 60);
}
