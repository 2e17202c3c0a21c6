// What an integration's rules make of an alert (docs/user/integrations.md). The preview and real requests share this.

import type { Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { windowAt } from '../../../chat/people/rotation.js';
import {
  ruleLimits,
  type AlertFields,
  type AlertRule,
  type AlertRules,
  type JsonFields,
  type LabelCondition,
} from '../../../model/content/integrations.js';
import { minutesPerWeek } from '../../../model/content/on-call.js';
import { WallClock } from '../../../platform/time/wall-clock.js';
import { integrationReasons } from './reasons.js';

export type Verdict = {
  /** The alert that has decided for its group. */
  readonly alert: AlertFields;
  /** The rule that matches it, from 1. 0: none. */
  readonly rule: number;
  /** Infinity: never. */
  readonly pageTime: Time;
  readonly resolveTime: Time;
};

/** Characters of a label's value that a condition compares. */
const maxCompared = 1_000;
/**
 * In characters: what the conditions may compare for one request, and what each comparison adds. The largest requests and
 * rules would otherwise block the node for a minute.
 */
const cost = { max: 100_000_000, comparison: 50 };

/** Whether one of an alert's values for the label fits the pattern. */
type LabelTest = (condition: LabelCondition) => boolean;

/** A group pages as early, and is resolved as late, as any of its alerts. `pagesByDefault`: if no rule matches. */
export function judge(
  all: AlertRules,
  alerts: readonly AlertFields[],
  now: Time,
  pagesByDefault: boolean,
): Verdict {
  const opening = all.rules.some(usesHours) ? nextWorkingTime(all, now) : now;
  const mayPage = pagesByDefault || all.rules.some(({ action }) => action !== 'post');
  const budget = { left: cost.max };
  const verdicts = alerts.map((alert): Verdict => {
    const test = labelTest(alert, budget);
    const at = all.rules.findIndex((one) => budget.left < 0 || matches(one, alert, opening === now, test));
    if (budget.left < 0) return { alert, rule: 0, pageTime: mayPage ? now : Infinity, resolveTime: Infinity };
    const rule = all.rules[at];
    if (!rule) return { alert, rule: 0, pageTime: pagesByDefault ? now : Infinity, resolveTime: Infinity };
    const times = {
      page: now,
      post: Infinity,
      waitForWorkingHours: opening,
      waitForRecovery: now + rule.waitSeconds * 1_000,
    };
    const resolveTime = now + (rule.resolveAfterSeconds || Infinity) * 1_000;
    return { alert, rule: at + 1, pageTime: times[rule.action], resolveTime };
  });
  const first = verdicts.reduce((one, other) => (other.pageTime < one.pageTime ? other : one));
  return {
    ...first,
    resolveTime: verdicts.reduce((last, { resolveTime }) => Math.max(last, resolveTime), 0),
  };
}

/** Returns the rules as they are stored. Throws ALERT_RULE_INVALID or WORKING_HOURS_INVALID. */
export function checkedRules({ rules, workingHours, timeZone }: AlertRules): AlertRules {
  const at = rules.findIndex((rule, i) => i >= ruleLimits.maxRules || !isValid(rule));
  if (at >= 0) throw invalidRule(at + 1);
  const zone = timeZone === '' ? '' : WallClock.zoneNamed(timeZone);
  const hasValidHours =
    isBetween(workingHours.length, Number(rules.some(usesHours)), ruleLimits.maxWorkingHours) &&
    workingHours.every(
      (ends) => ends[0] !== ends[1] && ends.every((end) => isBetween(end, 0, minutesPerWeek - 1)),
    );
  if (zone === undefined || !hasValidHours) throw new ChatError(integrationReasons.WORKING_HOURS_INVALID);
  return { rules, workingHours, timeZone: zone };
}

/** `position`: from 1. */
export function invalidRule(position: number): ChatError {
  return new ChatError(integrationReasons.ALERT_RULE_INVALID, { about: `Rule ${position}` });
}

/** Throws JSON_FIELDS_INVALID. */
export function checkJsonFields({ key, title, state, severity, resolvedValues }: JsonFields): void {
  const { maxPath, maxResolvedValues } = ruleLimits;
  const fitsLimits =
    (title !== '' || key + state + severity === '') &&
    [key, title, state, severity].every((path) => path.length <= maxPath) &&
    (state === '' ? resolvedValues.length === 0 : isBetween(resolvedValues.length, 1, maxResolvedValues)) &&
    resolvedValues.every((value) => isBetween(value.length, 1, maxPath));
  if (!fitsLimits) throw new ChatError(integrationReasons.JSON_FIELDS_INVALID);
}

function isValid({ labels, severities, action, waitSeconds, resolveAfterSeconds }: AlertRule): boolean {
  const { maxConditions, maxLabelName, maxLabelValue, minWaitSeconds, maxWaitSeconds } = ruleLimits;
  return (
    new Set(severities).size === severities.length &&
    labels.length <= maxConditions &&
    labels.every(
      ({ name, value }) => isBetween(name.length, 1, maxLabelName) && value.length <= maxLabelValue,
    ) &&
    isBetween(waitSeconds, action === 'waitForRecovery' ? minWaitSeconds : 0, maxWaitSeconds) &&
    (resolveAfterSeconds === 0 ||
      isBetween(resolveAfterSeconds, ruleLimits.minResolveSeconds, ruleLimits.maxResolveSeconds))
  );
}

function isBetween(value: number, min: number, max: number): boolean {
  return value >= min && value <= max;
}

function usesHours({ hours, action }: AlertRule): boolean {
  return hours !== 'any' || action === 'waitForWorkingHours';
}

/** `now` during working hours. */
function nextWorkingTime({ workingHours, timeZone }: AlertRules, now: Time): Time {
  const clock = new WallClock(timeZone || 'UTC');
  const { isInside, end } = windowAt(workingHours, clock.readingAt(now));
  return isInside ? now : clock.timeOf(end);
}

function matches(
  { severities, labels, hours }: AlertRule,
  alert: AlertFields,
  isWorkingTime: boolean,
  test: LabelTest,
): boolean {
  return (
    (hours === 'any' || (hours === 'working') === isWorkingTime) &&
    (severities.length === 0 || severities.some((one) => one === alert.severity)) &&
    labels.every((condition) => test(condition) !== condition.negated)
  );
}

/** A label can occur several times, as Opsgenie's tags do. "title" stands for the title unless a label has that name. */
function labelTest({ title, labels }: AlertFields, budget: { left: number }): LabelTest {
  let byName: ReadonlyMap<string, readonly string[]> | undefined;
  return ({ name, value }) => {
    const [wanted, pattern] = [name.toLowerCase(), value.toLowerCase()];
    const values = (byName ??= valuesByName(labels)).get(wanted) ?? [wanted === 'title' ? title : ''];
    return values.some((one) => {
      const text = one.slice(0, maxCompared);
      budget.left -= cost.comparison + wanted.length + pattern.length + text.length;
      return budget.left < 0 || fits(text.toLowerCase(), pattern);
    });
  };
}

function valuesByName(labels: AlertFields['labels']): ReadonlyMap<string, readonly string[]> {
  const byName = new Map<string, string[]>();
  for (const { name, value } of labels) {
    const values = byName.get(name.toLowerCase()) ?? [];
    values.push(value);
    byName.set(name.toLowerCase(), values);
  }
  return byName;
}

/** Never backtracks, unlike a regular expression. */
function fits(text: string, pattern: string): boolean {
  const [first = '', ...rest] = pattern.split('*');
  const last = rest.pop();
  if (last === undefined) return text === first;
  let from = first.length;
  for (const part of rest) {
    const at = text.indexOf(part, from);
    if (at < 0) return false;
    from = at + part.length;
  }
  return text.startsWith(first) && text.endsWith(last) && text.length - last.length >= from;
}
