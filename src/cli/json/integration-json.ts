import type {
  AlertRules,
  Integration,
  IntegrationRequest,
  JsonFields,
  PreviewedAlert,
} from '../../client/integrations/integration-client.js';
import { snakeCase } from './content-json.js';
import { iso } from './iso-time.js';

export function integrationJson(integration: Integration): object {
  const { id, name, label, paging } = integration;
  return {
    id,
    conversation_id: integration.conversationId,
    name,
    label,
    create_time: iso(integration.createTime),
    paging,
    ...rulesJson(integration.rules),
    json_fields: fieldsJson(integration.jsonFields),
    last_accepted: requestJson(integration.lastAccepted),
    last_refused: requestJson(integration.lastRefused),
    sns_confirmation_url: integration.snsConfirmationUrl || null,
  };
}

export function previewJson(alert: PreviewedAlert): object {
  const { time, seq, title, severity = null, labels, links, rule, pageTime, resolveTime } = alert;
  return {
    time: iso(time),
    seq,
    title,
    severity,
    labels,
    links,
    rule: rule || null,
    page_time: pageTime === undefined ? null : iso(pageTime),
    resolve_time: resolveTime === undefined ? null : iso(resolveTime),
  };
}

function rulesJson({ rules, workingHours, timeZone }: AlertRules): object {
  return {
    rules: rules.map(({ severities, labels, hours, action, waitSeconds, resolveAfterSeconds }) => ({
      severities,
      labels,
      hours,
      action: snakeCase(action),
      wait_seconds: waitSeconds || null,
      resolve_after_seconds: resolveAfterSeconds || null,
    })),
    working_hours: workingHours.map(([start, end]) => ({ start_minute: start, end_minute: end })),
    time_zone: timeZone || 'UTC',
  };
}

function fieldsJson({ title, key, state, resolvedValues, severity }: JsonFields): object {
  return { title, key, state, resolved_values: resolvedValues, severity };
}

function requestJson(request: IntegrationRequest | undefined): object | null {
  return request
    ? { time: iso(request.time), format: request.format, problem: request.problem || null }
    : null;
}
