import { z } from 'zod';
import { isTeamName } from '../chat/people/team-lookup.js';
import type { PolicyRecord } from '../chat/tables/policy-tables.js';
import { urgentLimits, type EscalationRules } from '../model/content/urgent.js';
import { ascends, count } from './line-fields.js';

export const teamNames = z.array(z.string().refine(isTeamName)).max(urgentLimits.maxNames);

const stepField = z.strictObject({
  after_seconds: count.max(urgentLimits.maxStepSeconds),
  people: z.array(count.min(1)).max(urgentLimits.maxNames),
  teams: teamNames,
  email: z.boolean(),
  hook_id: z.string().regex(/^[\w-]{0,32}$/),
  /** Since version 8. */
  next_in: teamNames.min(1).optional(),
});

/** A shared policy has these too. */
export const timeFields = {
  repeat_seconds: count.min(urgentLimits.minRepeatSeconds).max(urgentLimits.maxRepeatSeconds),
  /** Since version 7. */
  page_again_seconds: count
    .min(urgentLimits.minPageAgainSeconds)
    .max(urgentLimits.maxPageAgainSeconds)
    .optional(),
  /** This and the next one: since version 8. */
  repeats: count.min(1).max(urgentLimits.maxPolicyRepeats).optional(),
  repeat_after_seconds: count
    .min(urgentLimits.minRepeatAfterSeconds)
    .max(urgentLimits.maxRepeatAfterSeconds)
    .optional(),
};

type TimeFields = z.infer<z.ZodObject<typeof timeFields>>;
type Times = Omit<EscalationRules, 'steps'>;

export function hasWholeRounds(field: TimeFields & { readonly steps: readonly unknown[] }): boolean {
  return field.repeats === undefined
    ? field.repeat_after_seconds === undefined
    : field.repeat_after_seconds !== undefined && field.steps.length > 0;
}

/** A group's escalation policy. Since version 6. */
export const policyField = z
  .strictObject({
    senders: z.enum(['members', 'admins', 'nobody']),
    ...timeFields,
    steps: z
      .array(stepField)
      .max(urgentLimits.maxSteps)
      .refine((steps) => ascends(steps.map((step) => step.after_seconds))),
    /** Since version 8. */
    shared: z.string().refine(isTeamName).optional(),
  })
  .refine(hasWholeRounds);

type PolicyField = z.infer<typeof policyField>;

export function describeTimes({
  repeatSeconds,
  pageAgainSeconds,
  repeats,
  repeatAfterSeconds,
}: Times): TimeFields {
  return {
    repeat_seconds: repeatSeconds,
    ...(pageAgainSeconds !== undefined && { page_again_seconds: pageAgainSeconds }),
    ...(repeats !== undefined && { repeats, repeat_after_seconds: repeatAfterSeconds }),
  };
}

export function storedTimes(field: TimeFields): Times {
  return {
    repeatSeconds: field.repeat_seconds,
    pageAgainSeconds: field.page_again_seconds,
    repeats: field.repeats,
    repeatAfterSeconds: field.repeat_after_seconds,
  };
}

export function describePolicy(record: PolicyRecord): PolicyField {
  const { senders, steps, shared } = record;
  const { repeat_seconds, ...later } = describeTimes(record);
  return {
    senders,
    repeat_seconds,
    steps: steps.map(({ afterSeconds, people, teams, email, hookId, nextIn }) => ({
      after_seconds: afterSeconds,
      people: [...people],
      teams: [...teams],
      email,
      hook_id: hookId,
      ...(nextIn && { next_in: [...nextIn] }),
    })),
    ...later,
    ...(shared !== undefined && { shared }),
  };
}

export function storedPolicy(field: PolicyField): PolicyRecord {
  return {
    senders: field.senders,
    ...storedTimes(field),
    shared: field.shared,
    steps: field.steps.map(({ after_seconds: afterSeconds, hook_id: hookId, next_in: nextIn, ...step }) => ({
      afterSeconds,
      ...step,
      hookId,
      ...(nextIn && { nextIn }),
    })),
  };
}
