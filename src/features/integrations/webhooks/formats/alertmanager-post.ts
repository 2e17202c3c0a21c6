import { literal, withEscapes } from '../../../../model/markup/literal-text.js';
import { bold, joined, linked } from '../../../../model/markup/markup-writer.js';
import type { PayloadPart } from '../../../../model/slack/payload-part.js';
import { fitText } from '../../bots/payloads/fit-text.js';
import { PayloadError } from '../../bots/payloads/payload.js';
import type { IncomingPost } from '../../../paging/alerts/alert-event.js';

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
  const text = joined([
    `${resolved ? '🟢' : '🔴'} ${bold(joined([resolved ? '[RESOLVED]' : `[FIRING:${count}]`, literal(name)], ' '))}`,
    labelsText(common, group),
    ...listed.map((alert) => alertText(alert, common, all.length > 1)),
    more > 0 ? `… and ${more} more` : '',
    linked('', payload.text('externalURL')),
  ]);
  const idOf = (alert: PayloadPart) =>
    `${alert.text('fingerprint') || labelsText(alert.part('labels'))} ${alert.text('startsAt')}`;
  // Grafana can overwrite the start of an alert with its end. The id is then unknown.
  const keepsIds = all.every((alert) => alert.text('startsAt') !== alert.text('endsAt'));
  const [ids, ended] = [firing.map(idOf), resolved && keepsIds ? all.map(idOf) : []];
  const subject = `${payload.text('receiver')} ${payload.text('groupKey')}`;
  return {
    text: fitText(withEscapes(text)),
    alert: { subject, labels: [], resolved, count, ids, ended },
    thread: 0,
  };
}

function alertText(alert: PayloadPart, common: PayloadPart, isOneOfSeveral: boolean): string {
  const notes = alert.part('annotations');
  // Annotations can have markup, but their backslashes belong to paths and regular expressions.
  const note = (name: string): string => notes.text(name).replaceAll('\\', literal);
  const isOver = alert.text('status') === 'resolved';
  const [start, end] = [timeText(alert.text('startsAt')), isOver ? timeText(alert.text('endsAt')) : ''];
  const when = end === '' ? start && `since ${start}` : joined([start, end], ' to ');
  const circle = isOneOfSeveral ? (isOver ? '🟢' : '🔴') : '';
  const first = joined([note('summary'), labelsText(alert.part('labels'), common), when], ' · ');
  return joined([
    joined([circle, first], ' '),
    note('description') || note('message'),
    linked('Runbook', notes.text('runbook_url')),
    linked('Source', alert.text('generatorURL')),
  ]);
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
