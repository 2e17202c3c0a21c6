// The editor's fields, and how they map to an integration's rules.
import { usesWorkingHours } from '../../../../../src/client/integrations/integration-facts.js';
import {
  ruleLimits,
  type AlertRule,
  type AlertRules,
} from '../../../../../src/model/content/integrations.js';
import { secondsOf, spanOf, type Span } from '../../monitors/span-field.js';
import { hoursOf, presets, restrictionsOf, type HoursDraft } from '../../schedules/editor/schedule-draft.js';

export type RuleDraft = Omit<AlertRule, 'waitSeconds' | 'resolveAfterSeconds'> & {
  /** Tells rules apart while they move. */
  readonly key: number;
  readonly wait: Span;
  readonly resolves: boolean;
  readonly resolveAfter: Span;
};

export type RulesDraft = {
  readonly rules: readonly RuleDraft[];
  readonly workingHours: HoursDraft;
  readonly timeZone: string;
};

/** `ownZone` applies until working hours have been saved. */
export function draftOf({ rules, workingHours, timeZone }: AlertRules, ownZone: string): RulesDraft {
  const hasHours = workingHours.length > 0;
  return {
    rules: rules.map(ruleDraftOf),
    workingHours: hoursOf(hasHours ? workingHours : presets.officeHours),
    timeZone: timeZone || (hasHours ? 'UTC' : ownZone),
  };
}

/** It starts with a condition, because a rule without any would silence every alert. */
export function newRule(key: number): RuleDraft {
  return ruleDraftOf(
    {
      severities: ['info'],
      labels: [],
      hours: 'any',
      action: 'post',
      waitSeconds: 0,
      resolveAfterSeconds: 0,
    },
    key,
  );
}

function ruleDraftOf({ waitSeconds, resolveAfterSeconds, ...rule }: AlertRule, key: number): RuleDraft {
  return {
    ...rule,
    key,
    wait: spanOf(waitSeconds || 300),
    resolves: resolveAfterSeconds > 0,
    resolveAfter: spanOf(resolveAfterSeconds || 3_600),
  };
}

export function ruleOf({
  severities,
  labels,
  hours,
  action,
  wait,
  resolves,
  resolveAfter,
}: RuleDraft): AlertRule {
  return {
    severities,
    labels: labels.map(({ name, value, negated }) => ({ name: name.trim(), value: value.trim(), negated })),
    hours,
    action,
    waitSeconds: action === 'waitForRecovery' ? secondsOf(wait) : 0,
    resolveAfterSeconds: resolves ? secondsOf(resolveAfter) : 0,
  };
}

export function validityOf(draft: RuleDraft): Readonly<Record<'labels' | 'wait' | 'resolveAfter', boolean>> {
  const { labels, action, waitSeconds: wait, resolveAfterSeconds: after } = ruleOf(draft);
  const { minWaitSeconds, maxWaitSeconds, minResolveSeconds, maxResolveSeconds } = ruleLimits;
  return {
    labels: labels.every(({ name }) => name !== ''),
    wait: action !== 'waitForRecovery' || (wait >= minWaitSeconds && wait <= maxWaitSeconds),
    resolveAfter: !draft.resolves || (after >= minResolveSeconds && after <= maxResolveSeconds),
  };
}

export function isComplete(draft: RuleDraft): boolean {
  return !Object.values(validityOf(draft)).includes(false);
}

/** Undefined while a field is empty or out of range. Working hours that no rule uses stay as they were saved. */
export function rulesOf(draft: RulesDraft, saved: AlertRules): AlertRules | undefined {
  if (!draft.rules.every(isComplete)) return undefined;
  const rules = draft.rules.map(ruleOf);
  if (!rules.some(usesWorkingHours)) return { ...saved, rules };
  const workingHours = restrictionsOf(draft.workingHours);
  const hasHours = workingHours.length > 0 && !workingHours.flat().some(Number.isNaN);
  return hasHours ? { rules, workingHours, timeZone: draft.timeZone } : undefined;
}
