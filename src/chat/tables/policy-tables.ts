import type { EscalationPolicy, EscalationRules, EscalationStep } from '../../model/content/urgent.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds } from './record.js';
import { fieldsOf } from './stored-content.js';
import { defineTable } from './table.js';

const { text, number, flag, listOf, oneOf } = kinds;

/** The optional fields need schema 8. */
export type PolicyStep = Pick<EscalationStep, 'afterSeconds' | 'teams' | 'nextIn' | 'email'> & {
  /** Numbers of members. */
  readonly people: readonly number[];
  /** '' without a hook. */
  readonly hookId: string;
  /** The step comes from the shared policy with this name, which gives its people by their accounts. */
  readonly shared?: { readonly name: string; readonly accountIds: readonly string[] };
};

/**
 * Its commit increases `changes` of the group's head. With `shared`, only `senders` counts, and the other fields are left
 * from the channel's own policy. Read it with `readPolicy`.
 */
export type PolicyRecord = Omit<EscalationPolicy, 'steps'> & { readonly steps: readonly PolicyStep[] };

export type SharedStep = Required<Pick<EscalationStep, 'afterSeconds' | 'teams' | 'nextIn' | 'email'>> & {
  readonly accountIds: readonly string[];
};

/** Like a team, it can still list deleted accounts. */
export type SharedPolicyRecord = Omit<EscalationRules, 'steps'> & {
  readonly steps: readonly SharedStep[];
  readonly ownerIds: readonly string[];
  readonly version: number;
};

export function isPolicyStep(value: unknown): value is PolicyStep {
  const { afterSeconds, people, teams, email, hookId, nextIn = [], shared } = fieldsOf(value);
  const { name, accountIds } = fieldsOf(shared);
  return (
    number(afterSeconds) &&
    listOf(number)(people) &&
    [teams, nextIn].every(listOf(text)) &&
    flag(email) &&
    text(hookId) &&
    (shared === undefined || (text(name) && listOf(text)(accountIds)))
  );
}

function isSharedStep(value: unknown): value is SharedStep {
  const { afterSeconds, accountIds, teams, nextIn, email } = fieldsOf(value);
  return number(afterSeconds) && [accountIds, teams, nextIn].every(listOf(text)) && flag(email);
}

/** A step without names only sends its email or its hook to the earlier recipients. */
export function hasNames({ people, teams, nextIn = [], shared }: PolicyStep): boolean {
  return people.length + teams.length + nextIn.length + (shared?.accountIds.length ?? 0) > 0;
}

/** Whether a channel's policy needs schema 8, and version 8 of the export format. */
export function isExtendedPolicy({
  repeats,
  shared,
  steps,
}: Pick<EscalationPolicy, 'repeats' | 'shared'> & {
  readonly steps: readonly Pick<EscalationStep, 'nextIn'>[];
}): boolean {
  return repeats !== undefined || shared !== undefined || steps.some(({ nextIn }) => nextIn !== undefined);
}

function optionalNumber(value: unknown): value is number | undefined {
  return value === undefined || number(value);
}

export const policyTables = {
  escalationPolicy: defineTable({
    key: keyIn.conversation('up'),
    record: defineRecord<PolicyRecord>(
      'escalation policy',
      3,
      {
        senders: oneOf('members', 'admins', 'nobody'),
        repeatSeconds: number,
        steps: listOf(isPolicyStep),
        pageAgainSeconds: optionalNumber,
        repeats: optionalNumber,
        repeatAfterSeconds: optionalNumber,
        shared: (value): value is string | undefined => value === undefined || text(value),
      },
      {
        pageAgainSeconds: { since: 2, before: undefined },
        repeats: { since: 3, before: undefined },
        repeatAfterSeconds: { since: 3, before: undefined },
        shared: { since: 3, before: undefined },
      },
      (record) => (isExtendedPolicy(record) ? 3 : record.pageAgainSeconds === undefined ? 1 : 2),
    ),
  }),
  /** A channel that begins to use the policy rewrites this row, so that a concurrent deletion notices the channel. */
  sharedPolicy: defineTable({
    key: keyIn.service<[name: string]>('ups'),
    record: defineRecord<SharedPolicyRecord>('shared escalation policy', 1, {
      repeatSeconds: number,
      steps: listOf(isSharedStep),
      pageAgainSeconds: optionalNumber,
      repeats: optionalNumber,
      repeatAfterSeconds: optionalNumber,
      ownerIds: listOf(text),
      version: number,
    }),
  }),
};
