import type { EscalationStep } from '../../../../src/client/rpc/urgent-client.js';

/** A step as it is typed. */
export type StepDraft = {
  readonly key: number;
  readonly minutes: string;
  readonly people: string;
  readonly teams: string;
  readonly teamsWithheld?: true;
  readonly email: boolean;
  /** Empty: none. */
  readonly hookId: string;
};

const suggestedGapSeconds = 300;

export function draftOf(
  { afterSeconds, people, teams, teamsWithheld, email, hookId = '' }: EscalationStep,
  key: number,
): StepDraft {
  return {
    key,
    minutes: minutesOf(afterSeconds),
    people: people.join(', '),
    teams: teams.join(', '),
    ...(teamsWithheld && { teamsWithheld }),
    email,
    hookId,
  };
}

export function nextDraft(last: StepDraft | undefined): StepDraft {
  const afterSeconds = last ? secondsOf(last.minutes) + suggestedGapSeconds : 0;
  return draftOf({ afterSeconds, people: [], teams: [], email: false }, last ? last.key + 1 : 0);
}

export function stepOf({ minutes, people, teams, email, hookId }: StepDraft): EscalationStep {
  return {
    afterSeconds: secondsOf(minutes),
    people: namesIn(people),
    teams: namesIn(teams),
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

function namesIn(typed: string): string[] {
  return typed.split(/[\s,;،、，]+/).flatMap((name) => name.replace(/^@/, '') || []);
}
