import { randomUUID } from 'node:crypto';
import { literal, withEscapes } from '../../../../model/markup/literal-text.js';
import { bold, fenced, joined, linked, outside } from '../../../../model/markup/markup-writer.js';
import { named } from '../../../../model/markup/mentions.js';
import type { PayloadPart } from '../../../../model/slack/payload-part.js';
import { fitText } from '../../bots/payloads/fit-text.js';
import { PayloadError, payloadOf } from '../../bots/payloads/payload.js';
import type { Alert } from '../../../paging/alerts/alert-event.js';

// Reads events of PagerDuty's Events API v2. PagerDuty refuses a trigger with an empty summary or source, an unknown severity
// or an overlong field. Templates produce these in the middle of an outage, so here such a trigger pages.

/** `text`: '' for an acknowledgement, and for a resolution without a summary. The alert's subject is the `dedup_key`. */
export type PagerDutyEvent = { readonly alert: Alert; readonly text: string };

/** In characters. The first is PagerDuty's limit. */
const maxSummary = 1_024;
const maxField = 255;
const maxDetails = 4_000;
const maxLinks = 20;
/** Levels of `custom_details` that are shown. */
const maxDepth = 6;

const headings = new Map([
  ['critical', '🔴 Critical:'],
  ['error', '🔴 Error:'],
  ['warning', '🟡 Warning (no page):'],
  ['info', '🔵 Info (no page):'],
]);
const resolvedHeading = '🟢 Resolved:';

/** Makes up a key for a trigger that has none. Throws PayloadError. */
export function pagerDutyEvent(json: unknown): PagerDutyEvent {
  const event = payloadOf(json);
  const action = event.text('event_action');
  if (action !== 'trigger' && action !== 'acknowledge' && action !== 'resolve')
    throw new PayloadError('event_action must be trigger, acknowledge or resolve');
  const key = event.exact('dedup_key');
  if (key === '' && action !== 'trigger') throw new PayloadError(`dedup_key is required to ${action}`);
  const alert = { subject: key || randomUUID(), labels: [], ids: [], resolved: false, count: 1 };
  if (action === 'acknowledge') return { alert: { ...alert, acknowledged: true }, text: '' };
  const payload = event.lenient().part('payload');
  if (action === 'resolve') {
    const text = payload.text('summary') === '' ? '' : eventText(resolvedHeading, event.lenient());
    return { alert: { ...alert, resolved: true, count: 0 }, text };
  }
  if (payload.names.length === 0)
    throw new PayloadError('payload is required, with summary, source and severity');
  const given = payload.text('severity').toLowerCase();
  // Uptime Kuma reports only outages here, and calls them warnings by default.
  const severity = given === 'warning' && key.startsWith('Uptime Kuma/') ? 'error' : given;
  const quiet = severity === 'warning' || severity === 'info';
  // Alertmanager and Grafana send a whole group of alerts under one key.
  const count = Math.min(payload.part('custom_details').number('num_firing'), 1_000_000) || 1;
  return {
    alert: { ...alert, count: quiet ? 1 : count, quiet, critical: severity === 'critical' },
    text: eventText(headings.get(severity) ?? '🔴 Alert:', event.lenient()),
  };
}

/** The text of a trigger, with the heading of a resolution. */
export function resolvedText(text: string): string {
  return fitText(text.replace(/^(?:[^:\n]*:)?/, resolvedHeading));
}

function eventText(heading: string, event: PayloadPart): string {
  const payload = event.part('payload');
  const field = (name: string): string => plain(payload.text(name), maxField);
  const facts = ['Source', 'Component', 'Group', 'Class'].map((label) => {
    const value = field(label.toLowerCase());
    return value && `${label}: ${value}`;
  });
  const link = (label: string, address: string): string => linked(plain(label, maxField), address);
  const links = [
    link(event.text('client'), event.text('client_url')),
    ...event
      .parts('links')
      .slice(0, maxLinks)
      .map((one) => link(one.text('text'), one.text('href'))),
    ...event
      .parts('images')
      .slice(0, maxLinks)
      .map((one) => link(one.text('alt') || 'Image', one.text('src'))),
  ];
  const summary = plain(payload.text('summary'), maxSummary) || 'No summary';
  const text = joined([
    // Around three backticks, the stars would be shown.
    `${heading} ${summary.includes(literal('```')) ? summary : bold(summary)}`,
    joined(facts, ' · '),
    joined(links, ' · '),
  ]);
  const details = shortened(detailLines(payload.raw('custom_details'), 0).join('\n'), maxDetails);
  return fitText(joined([withEscapes(text), fenced(details)]));
}

/** One line in which no sign has a meaning. A mention would take the page away from the people on call. */
function plain(text: string, maxLength: number): string {
  const line = literal(shortened(text, maxLength).replace(/\s+/g, ' '));
  return outside(line, /https?:\/\/\S+/g, (words) => words.replace(named, (_, name: string) => `\\@${name}`));
}

function shortened(text: string, maxLength: number): string {
  return text.length > maxLength ? `${text.slice(0, maxLength)}…` : text;
}

/** Any JSON value as indented `name: value` lines, without empty values. */
function detailLines(value: unknown, depth: number): readonly string[] {
  if (typeof value === 'string')
    return value.trim() === ''
      ? []
      : value
          .trim()
          .slice(0, maxDetails + 1)
          .split(/\r?\n/);
  if (typeof value === 'number' || typeof value === 'boolean') return [String(value)];
  if (typeof value !== 'object' || value === null) return [];
  if (depth >= maxDepth) return ['…'];
  return Object.entries(value).flatMap(([name, inner]) => {
    const label = Array.isArray(value) ? '-' : `${name}:`;
    const lines = detailLines(inner, depth + 1);
    if (lines.length === 0) return [];
    const fits = lines.length === 1 && (typeof inner !== 'object' || Array.isArray(value));
    return fits ? [`${label} ${lines.join('')}`] : [label, ...lines.map((line) => `  ${line}`)];
  });
}
