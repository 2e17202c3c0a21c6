import * as api from '../api/holdfast/v1/integration_pb.js';
import type { AlertRules, RuleHours } from '../model/content/integrations.js';
import { Names, namesOf } from './enum-names.js';

export const severityNames = namesOf(api.AlertSeveritySchema);

const actionNames = namesOf(api.AlertRuleActionSchema);

const hourNames = new Names<RuleHours, api.AlertRuleHours>({
  any: api.AlertRuleHours.UNSPECIFIED,
  working: api.AlertRuleHours.WORKING,
  off: api.AlertRuleHours.OFF,
});

export function encodeRules({ rules, workingHours, timeZone }: AlertRules) {
  return {
    timeZone,
    workingHours: workingHours.map(([startMinute, endMinute]) => ({ startMinute, endMinute })),
    rules: rules.map((rule) => ({ ...rule, hours: hourNames.valueOf(rule.hours) })),
  };
}

/** `onUnknown` is called for a rule with a value that this version doesn't know. If it returns, that rule pages. */
export function decodeRules(
  { rules, workingHours, timeZone }: api.AlertRules,
  onUnknown: (position: number) => void = () => undefined,
): AlertRules {
  return {
    timeZone,
    workingHours: workingHours.map(({ startMinute, endMinute }) => [startMinute, endMinute]),
    rules: rules.map((rule, i) => {
      const severities = rule.severities.flatMap((one) => severityNames.nameOf(one) ?? []);
      const [hours, action] = [hourNames.nameOf(rule.hours), actionNames.nameOf(rule.action)];
      const isKnown =
        hours !== undefined && action !== undefined && severities.length === rule.severities.length;
      if (!isKnown) onUnknown(i + 1);
      return {
        severities,
        labels: rule.labels.map(({ name, value, negated }) => ({ name, value, negated })),
        hours: hours ?? 'any',
        action: isKnown ? action : 'page',
        waitSeconds: rule.waitSeconds,
        resolveAfterSeconds: rule.resolveAfterSeconds,
      };
    }),
  };
}
