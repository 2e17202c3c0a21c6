import type { BusyRound } from '../testbed/busy-group.js';
import { Row } from './row.js';

/** The refusals and failed head checks of a busy group, over all its rounds. Throws if the nodes counted no commit. */
export function failureRows(subject: string, rounds: readonly BusyRound[]): Row[] {
  const errors = rounds.flatMap(({ refused }) => refused);
  const refused = new Row({
    name: `${subject}, refused`,
    unit: 'requests',
    aims: [{ of: 'worst', atMost: 0 }],
  });
  refused.add(errors.length);
  refused.note('acknowledged messages', rounds.flatMap(({ acknowledged }) => acknowledged).length);
  if (errors[0] !== undefined) refused.note('the first error', errors[0]);
  const total = (count: 'commits' | 'conflicts'): number =>
    rounds.reduce((sum, round) => sum + round[count], 0);
  const conflicts = new Row({
    name: `${subject}, failed head checks`,
    unit: '% of commits',
    aims: [{ of: 'worst', atMost: 1 }],
  });
  conflicts.add((100 * total('conflicts')) / total('commits'));
  conflicts.note('commits', total('commits'));
  return [refused, conflicts];
}
