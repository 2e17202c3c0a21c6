import { InvalidArgumentError } from 'commander';
import type { EscalationStep } from '../../client/rpc/urgent-client.js';
import { seconds, secondsText } from './duration.js';
import { usernamesIn } from './typed-people.js';

/** Parses a step such as `5m ann team:leads +email hook:5f0c2a9be417`. Throws InvalidArgumentError. */
export function parseStep(text: string): EscalationStep {
  const [time = '', ...words] = usernamesIn(text.split(/\s+/));
  const afterSeconds = seconds(time);
  const named = (kind: string) =>
    words.filter((word) => word.startsWith(kind)).map((word) => word.slice(kind.length));
  const [hookId, another] = named('hook:');
  if (
    words.length === 0 ||
    another !== undefined ||
    !words.every((word) => /^(\+email|(team:|hook:)?[^+:]+)$/.test(word))
  )
    throw new InvalidArgumentError('After the time, give usernames, team:NAME, +email or one hook:ID.');
  return {
    afterSeconds,
    people: words.filter((word) => !/[+:]/.test(word)),
    teams: usernamesIn(named('team:')),
    email: words.includes('+email'),
    ...(hookId !== undefined && { hookId }),
  };
}

/** The form that `parseStep` reads. */
export function formatStep({ afterSeconds, people, teams, email, hookId }: EscalationStep): string {
  return [
    secondsText(afterSeconds),
    ...people,
    ...teams.map((name) => `team:${name}`),
    ...(email ? ['+email'] : []),
    ...(hookId === undefined ? [] : [`hook:${hookId}`]),
  ].join(' ');
}
