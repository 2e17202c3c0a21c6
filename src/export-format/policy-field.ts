import { z } from 'zod';
import { isTeamName } from '../chat/people/team-lookup.js';
import type { PolicyRecord } from '../chat/tables/policy-tables.js';
import { urgentLimits } from '../model/content/urgent.js';
import { ascends, count } from './line-fields.js';

const stepField = z.strictObject({
  after_seconds: count.max(urgentLimits.maxStepSeconds),
  people: z.array(count.min(1)).max(urgentLimits.maxNames),
  teams: z.array(z.string().refine(isTeamName)).max(urgentLimits.maxNames),
  email: z.boolean(),
  hook_id: z.string().regex(/^[\w-]{0,32}$/),
});

/** A group's escalation policy. Since version 6. */
export const policyField = z.strictObject({
  senders: z.enum(['members', 'admins', 'nobody']),
  repeat_seconds: count.min(urgentLimits.minRepeatSeconds).max(urgentLimits.maxRepeatSeconds),
  steps: z
    .array(stepField)
    .max(urgentLimits.maxSteps)
    .refine((steps) => ascends(steps.map((step) => step.after_seconds))),
  /** Since version 7. */
  page_again_seconds: count
    .min(urgentLimits.minPageAgainSeconds)
    .max(urgentLimits.maxPageAgainSeconds)
    .optional(),
});

type PolicyField = z.infer<typeof policyField>;

export function describePolicy({
  senders,
  repeatSeconds,
  steps,
  pageAgainSeconds,
}: PolicyRecord): PolicyField {
  return {
    senders,
    repeat_seconds: repeatSeconds,
    steps: steps.map(({ afterSeconds, people, teams, email, hookId }) => ({
      after_seconds: afterSeconds,
      people: [...people],
      teams: [...teams],
      email,
      hook_id: hookId,
    })),
    ...(pageAgainSeconds !== undefined && { page_again_seconds: pageAgainSeconds }),
  };
}

export function storedPolicy({
  senders,
  repeat_seconds: repeatSeconds,
  steps,
  page_again_seconds: pageAgainSeconds,
}: PolicyField): PolicyRecord {
  return {
    senders,
    repeatSeconds,
    pageAgainSeconds,
    steps: steps.map(({ after_seconds: afterSeconds, hook_id: hookId, ...step }) => ({
      afterSeconds,
      ...step,
      hookId,
    })),
  };
}
