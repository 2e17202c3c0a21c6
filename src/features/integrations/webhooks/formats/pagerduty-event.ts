// Reads events of PagerDuty's Events API. PagerDuty refuses a trigger with an empty summary or source, an unknown severity or
// an overlong field. Templates produce these in the middle of an outage, so here such a trigger pages.

import { randomUUID } from 'node:crypto';
import type { AlertEvent } from '../../../paging/alerts/alert-event.js';
import { alertSeverities, type AlertFields, type AlertLink } from '../../../../model/content/integrations.js';
import type { PayloadPart } from '../../../../model/slack/payload-part.js';
import { PayloadError, payloadOf } from '../../bots/payloads/payload.js';
import { labelsIn } from './alert-fields.js';
import { alertText } from './alert-text.js';
import type { KeyedPost } from './incoming-post.js';

const facts = ['source', 'component', 'group', 'class'];

/** Version 2. Makes up a key for a trigger that has none. Throws PayloadError. */
export function pagerDutyEvent(json: unknown): KeyedPost {
  const request = payloadOf(json);
  const event = eventOf(request, 'event_action', 'dedup_key');
  const payload = request.lenient().part('payload');
  if (event.action === 'trigger' && payload.names.length === 0)
    throw new PayloadError('payload is required, with summary, source and severity');
  const given = payload.text('severity').toLowerCase();
  // Uptime Kuma reports only outages here, and calls them warnings by default.
  const isKumas = given === 'warning' && event.key.startsWith('Uptime Kuma/');
  const severity = isKumas ? 'error' : alertSeverities.find((one) => one === given);
  const links = linksIn(request.lenient(), 'links', 'images');
  const fields = { title: payload.text('summary'), severity, labels: labelsIn(payload, facts), links };
  return postOf(event, fields, payload, 'custom_details');
}

/** Version 1, which has no severity. Like `pagerDutyEvent` otherwise. */
export function pagerDutyV1Event(json: unknown): KeyedPost {
  const event = eventOf(payloadOf(json), 'event_type', 'incident_key');
  const request = payloadOf(json).lenient();
  const fields = { title: request.text('description'), labels: [], links: linksIn(request, 'contexts') };
  return postOf(event, fields, request, 'details');
}

function eventOf(request: PayloadPart, actionField: string, keyField: string): AlertEvent {
  const action = request.text(actionField);
  if (action !== 'trigger' && action !== 'acknowledge' && action !== 'resolve')
    throw new PayloadError(`${actionField} must be trigger, acknowledge or resolve`);
  const key = request.exact(keyField);
  if (key === '' && action !== 'trigger') throw new PayloadError(`${keyField} is required to ${action}`);
  return { action, key: key || randomUUID(), needsTrigger: true };
}

/** `detailsField`: the field of `part` that has the details. */
function postOf(event: AlertEvent, fields: AlertFields, part: PayloadPart, detailsField: string): KeyedPost {
  const format = 'PagerDuty';
  const hasRecovered = event.action === 'resolve';
  if (event.action === 'acknowledge' || (hasRecovered && fields.title === ''))
    return { format, event, text: '' };
  const { severity, labels } = fields;
  const details = part.part(detailsField);
  const shown = labels.map(({ name, value }) => ({
    name: name.charAt(0).toUpperCase() + name.slice(1),
    value,
  }));
  // Alertmanager and Grafana send a whole group of alerts under one key.
  const count = Math.min(details.number('num_firing'), 1_000_000) || 1;
  return {
    format,
    text: alertText({ ...fields, labels: shown }, { hasRecovered, details: part.raw(detailsField) }),
    event: { ...event, count, isCritical: severity === 'critical' },
    alerts: [{ ...fields, labels: [...labels, ...labelsIn(details)] }],
    isMinor: severity === 'warning' || severity === 'info',
  };
}

function linksIn(request: PayloadPart, ...lists: readonly string[]): readonly AlertLink[] {
  const linkOf = (one: PayloadPart): AlertLink =>
    one.has('src')
      ? { title: one.text('alt') || 'Image', url: one.text('src') }
      : { title: one.text('text'), url: one.text('href') };
  return [
    { title: request.text('client'), url: request.text('client_url') },
    ...lists.flatMap((list) => request.parts(list).slice(0, 20).map(linkOf)),
  ];
}
