import { literal, withEscapes } from '../../../../model/markup/literal-text.js';
import { bold, joined, linked } from '../../../../model/markup/markup-writer.js';
import type { PayloadPart } from '../../../../model/slack/payload-part.js';
import { fitText } from '../../bots/payloads/fit-text.js';
import { PayloadError } from '../../bots/payloads/payload.js';
import { singleAlert, type AlertEvent } from '../../../paging/alerts/alert-event.js';
import type { IncomingPost } from './incoming-post.js';
import type { AlertFields } from '../../../../model/content/integrations.js';
import { labelsIn, severityNamed } from './alert-fields.js';

/** Number of alerts that a message lists. */
const mostListed = 20;

export function isAlertmanagers(payload: PayloadPart): boolean {
  return payload.has('alerts') && payload.has('groupKey');
}

/** Reads a request of Alertmanager's own webhook, version 4, which Grafana's also sends. Throws PayloadError. */
export function alertmanagerPost(payload: PayloadPart): IncomingPost {
  const status = payload.text('status');
  if (status !== 'firing' && status !== 'resolved')
    throw new PayloadError('status must be firing or resolved');
  const all = payload.parts('alerts');
  const firing = all.filter((alert) => alert.text('status') !== 'resolved');
  const listed = [...firing, ...all.filter((alert) => alert.text('status') === 'resolved')].slice(
    0,
    mostListed,
  );
  const truncated = Number.parseInt(payload.text('truncatedAlerts'), 10) || 0;
  const more = all.length - listed.length + truncated;
  const resolved = status === 'resolved';
  const count = resolved ? 0 : firing.length + Math.min(Math.max(truncated, 0), 1_000_000);
  const [group, common] = [payload.part('groupLabels'), payload.part('commonLabels')];
  const name = group.names.map((label) => group.text(label)).join(' ') || common.text('alertname');
  const summaries = new Set(all.map((alert) => alert.part('annotations').text('summary')));
  // The first line is what a phone shows.
  const [title = ''] = summaries.size === 1 ? summaries : [];
  const state = joined([resolved ? '[RESOLVED]' : `[FIRING:${count}]`, literal(name)], ' ');
  const text = joined([
    `${resolved ? '🟢' : '🔴'} ${bold(withPaths(title) || state)}`,
    joined([title && state, labelsText(common, group)], ' '),
    ...listed.map((alert) => alertText(alert, common, all.length > 1, title === '')),
    more > 0 ? `… and ${more} more` : '',
    linked('', payload.text('externalURL')),
  ]);
  const event = eventOf(
    `${payload.text('receiver')} ${payload.text('groupKey')}`,
    resolved,
    resolved ? all : firing,
  );
  // Alerts that a truncated list leaves out may need a page.
  const unlisted = truncated > 0 ? [{ title: name, labels: labelsIn(common), links: [] }] : [];
  return {
    format: 'Alertmanager',
    text: fitText(withEscapes(text)),
    event: { ...event, count },
    alerts: [...firing.map((alert) => fieldsOf(alert, name)), ...unlisted],
  };
}

function eventOf(key: string, resolved: boolean, alerts: readonly PayloadPart[]): AlertEvent {
  const nameOf = (alert: PayloadPart): string =>
    alert.text('fingerprint') || labelsText(alert.part('labels'));
  const latest = (field: string): number =>
    alerts.reduce((time, alert) => Math.max(time, Date.parse(alert.text(field)) || 0), 0);
  // Grafana can overwrite the start of an alert with its end. The ID is then unknown.
  const keepsIds = !resolved || alerts.every((alert) => alert.text('startsAt') !== alert.text('endsAt'));
  return {
    ...singleAlert(key, resolved),
    ids: keepsIds ? alerts.map((alert) => `${nameOf(alert)} ${alert.text('startsAt')}`) : [],
    names: alerts.map(nameOf),
    startTime: latest('startsAt'),
    endTime: resolved ? latest('endsAt') : 0,
  };
}

function fieldsOf(alert: PayloadPart, groupName: string): AlertFields {
  const [labels, notes] = [alert.part('labels'), alert.part('annotations')];
  return {
    title: notes.text('summary') || labels.text('alertname') || groupName,
    severity: severityNamed(labels.lenient().text('severity')),
    labels: labelsIn(labels),
    links: [
      { title: 'Runbook', url: notes.text('runbook_url') },
      { title: 'Source', url: alert.text('generatorURL') },
    ],
  };
}

function alertText(
  alert: PayloadPart,
  common: PayloadPart,
  isOneOfSeveral: boolean,
  withSummary: boolean,
): string {
  const notes = alert.part('annotations');
  const note = (name: string): string => withPaths(notes.text(name));
  const isOver = alert.text('status') === 'resolved';
  const [start, end] = [timeText(alert.text('startsAt')), isOver ? timeText(alert.text('endsAt')) : ''];
  const when = end === '' ? start && `since ${start}` : joined([start, end], ' to ');
  const circle = isOneOfSeveral ? (isOver ? '🟢' : '🔴') : '';
  const first = joined(
    [withSummary ? note('summary') : '', labelsText(alert.part('labels'), common), when],
    ' · ',
  );
  return joined([
    joined([circle, first], ' '),
    note('description') || note('message'),
    joined(
      [linked('Runbook', notes.text('runbook_url')), linked('Source', alert.text('generatorURL'))],
      ' · ',
    ),
  ]);
}

/** Annotations can have markup, but their backslashes belong to paths and regular expressions. */
function withPaths(annotation: string): string {
  return annotation.replaceAll('\\', literal);
}

/** As code, so that no sign in them means anything. `shown`: labels to leave out. */
function labelsText(labels: PayloadPart, shown?: PayloadPart): string {
  const names = labels.names.filter((name) => !shown?.has(name));
  return names.map((name) => `\`${`${name}=${labels.text(name)}`.replace(/[`\s]+/g, ' ')}\``).join(' ');
}

/** The time of an alert that has not ended is in the year 1. */
function timeText(text: string): string {
  const time = Date.parse(text);
  return time > 0 ? `${new Date(time).toISOString().slice(0, 16).replace('T', ' ')} UTC` : '';
}
