import type { MessageInitShape } from '@bufbuild/protobuf';
import * as api from '../api/holdfast/v1/integration_pb.js';
import type {
  AlertRules,
  AlertSeverity,
  IntegrationPaging,
  JsonFields,
  RuleAction,
  RuleHours,
} from '../model/content/integrations.js';
import { Names } from './names.js';

export const severityNames = new Names<AlertSeverity, api.AlertSeverity>({
  critical: api.AlertSeverity.CRITICAL,
  error: api.AlertSeverity.ERROR,
  warning: api.AlertSeverity.WARNING,
  info: api.AlertSeverity.INFO,
});

export const pagingNames = new Names<IntegrationPaging, api.IntegrationPaging>({
  all: api.IntegrationPaging.ALL,
  posts: api.IntegrationPaging.POSTS,
  recognized: api.IntegrationPaging.RECOGNIZED,
  events: api.IntegrationPaging.EVENTS,
});

const actionNames = new Names<RuleAction, api.AlertRuleAction>({
  page: api.AlertRuleAction.PAGE,
  post: api.AlertRuleAction.POST,
  waitForWorkingHours: api.AlertRuleAction.WAIT_FOR_WORKING_HOURS,
  waitForRecovery: api.AlertRuleAction.WAIT_FOR_RECOVERY,
});

const hourNames = new Names<RuleHours, api.AlertRuleHours>({
  any: api.AlertRuleHours.UNSPECIFIED,
  working: api.AlertRuleHours.WORKING,
  off: api.AlertRuleHours.OFF,
});

export function encodeRules({
  rules,
  workingHours,
  timeZone,
}: AlertRules): MessageInitShape<typeof api.AlertRulesSchema> {
  return {
    timeZone,
    workingHours: workingHours.map(([startMinute, endMinute]) => ({ startMinute, endMinute })),
    rules: rules.map(({ severities, labels, hours, action, waitSeconds, resolveAfterSeconds }) => ({
      severities: severities.map((one) => severityNames.valueOf(one)),
      labels: [...labels],
      hours: hourNames.valueOf(hours),
      action: actionNames.valueOf(action),
      waitSeconds,
      resolveAfterSeconds,
    })),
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

export function encodeJsonFields(fields: JsonFields): MessageInitShape<typeof api.JsonFieldsSchema> {
  return { ...fields, resolvedValues: [...fields.resolvedValues] };
}

export function decodeJsonFields({
  key,
  title,
  state,
  resolvedValues,
  severity,
}: api.JsonFields): JsonFields {
  return { key, title, state, resolvedValues, severity };
}
