import type { EscalationPolicy, EscalationRules, EscalationStep } from '../../model/content/urgent.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds, optionalSince } from './record.js';
import { fieldsOf } from './stored-content.js';
import { defineTable } from './table.js';

const { text, number, flag, listOf, oneOf } = kinds;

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

function optionalNumber(value: unknown): value is number | undefined {
  return value === undefined || number(value);
}

export const policyTables = {
  escalationPolicy: defineTable({
    key: keyIn.conversation('up'),
    record: defineRecord<PolicyRecord>('escalation policy', {
      senders: oneOf('members', 'admins', 'nobody'),
      repeatSeconds: number,
      steps: listOf(isPolicyStep),
      pageAgainSeconds: optionalSince(2, optionalNumber),
      repeats: optionalSince(3, optionalNumber),
      repeatAfterSeconds: optionalSince(3, optionalNumber),
      shared: optionalSince(3, (value): value is string | undefined => value === undefined || text(value)),
    }),
  }),
  /** A channel that begins to use the policy rewrites this row, so that a concurrent deletion notices the channel. */
  sharedPolicy: defineTable({
    key: keyIn.service<[name: string]>('ups'),
    record: defineRecord<SharedPolicyRecord>('shared escalation policy', {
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
