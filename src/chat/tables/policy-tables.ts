import type { EscalationPolicy, EscalationStep } from '../../model/content/urgent.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds } from './record.js';
import { defineTable } from './table.js';

const { text, number, flag, listOf, oneOf } = kinds;

/** `people`: numbers of members. `hookId` is '' without a hook. */
export type PolicyStep = Required<Omit<EscalationStep, 'people' | 'teamsWithheld' | 'nextIn'>> & {
  readonly people: readonly number[];
};

/** Its commit increases `changes` of the group's head. */
export type PolicyRecord = Omit<EscalationPolicy, 'steps' | 'repeats' | 'repeatAfterSeconds' | 'shared'> & {
  readonly steps: readonly PolicyStep[];
};

export function isPolicyStep(value: unknown): value is PolicyStep {
  const step: Readonly<Record<string, unknown>> = typeof value === 'object' ? { ...value } : {};
  const { afterSeconds, people, teams, email, hookId } = step;
  return number(afterSeconds) && listOf(number)(people) && listOf(text)(teams) && flag(email) && text(hookId);
}

export const policyTables = {
  escalationPolicy: defineTable({
    key: keyIn.conversation('up'),
    record: defineRecord<PolicyRecord>(
      'escalation policy',
      2,
      {
        senders: oneOf('members', 'admins', 'nobody'),
        repeatSeconds: number,
        steps: listOf(isPolicyStep),
        pageAgainSeconds: number,
      },
      { pageAgainSeconds: { since: 2, before: undefined } },
    ),
    sinceSchema: 6,
  }),
};
