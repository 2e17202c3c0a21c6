import { InvalidArgumentError } from 'commander';
import type { EscalationStep } from '../../client/rpc/urgent-client.js';
import { seconds, secondsText } from './duration.js';
import { usernamesIn } from './typed-people.js';

/** Parses a step such as `5m ann @leads next:primary +email hook:5f0c2a9be417`. Teams are among `people`. Throws InvalidArgumentError. */
export function parseStep(text: string): EscalationStep {
  const [time = '', ...words] = usernamesIn(text.split(/\s+/));
  const afterSeconds = seconds(time);
  const [hookId, another] = words.flatMap((word) => /^hook:(.*)/.exec(word)?.[1] ?? []);
  const nextIn = words.flatMap((word) => /^next:@?(.*)/.exec(word)?.[1] ?? []);
  if (
    words.length === 0 ||
    another !== undefined ||
    !words.every((word) => /^(\+email|(hook:|next:)?[^+:]+)$/.test(word))
  )
    throw new InvalidArgumentError(
      "Enter a delay, then the people or teams to notify, such as '5m ann @oncall'. You can also add next:SCHEDULE to notify the person whose turn comes next, +email to send email, and one hook:ID to call a webhook.",
    );
  return {
    afterSeconds,
    people: words.filter((word) => !/[+:]/.test(word)),
    teams: [],
    ...(nextIn.length > 0 && { nextIn }),
    email: words.includes('+email'),
    ...(hookId !== undefined && { hookId }),
  };
}

/** Moves the names of teams from `people` to `teams`. No account has the name of a team. */
export function separateTeams(
  step: EscalationStep,
  teams: readonly { readonly name: string }[],
): EscalationStep {
  const isTeam = (typed: string) => teams.some(({ name }) => name === typed.toLowerCase());
  return { ...step, people: step.people.filter((name) => !isTeam(name)), teams: step.people.filter(isTeam) };
}

/** The form that `parseStep` reads, unless teams are withheld. */
export function formatStep(step: EscalationStep): string {
  const { afterSeconds, people, teams, nextIn = [], teamsWithheld, email, hookId } = step;
  return [
    secondsText(afterSeconds),
    ...people,
    ...teams.map((name) => `@${name}`),
    ...nextIn.map((name) => `next:${name}`),
    ...(teamsWithheld ? ['(teams hidden from guests)'] : []),
    ...(email ? ['+email'] : []),
    ...(hookId === undefined ? [] : [`hook:${hookId}`]),
  ].join(' ');
}
