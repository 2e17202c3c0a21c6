import { printable } from '../../../client/display-text/printable.js';
import type {
  AlertRules,
  Integration,
  IntegrationPaging,
  IntegrationRequest,
  JsonFields,
  PreviewedAlert,
} from '../../../client/integrations/integration-client.js';
import { currentRefusal } from '../../../client/integrations/integration-facts.js';
import { localTime, shortened, table } from '../../output/lines.js';
import { shortId } from '../bots/bot-lines.js';
import { restrictionTexts } from '../on-call/layer-options.js';
import { formatRule } from './rule-text.js';

type Rows = readonly (readonly string[])[];

const otherwise: Readonly<Record<IntegrationPaging, string>> = {
  all: 'page',
  posts: 'page, except for PagerDuty warning and info events',
  recognized: 'page for recognized alerts, except for PagerDuty warning and info events',
  events: 'page only for PagerDuty and Opsgenie events, depending on their severity',
};

export function listTable(all: readonly Integration[]): string {
  const rows = all.map((one) => {
    const [refusal, { lastAccepted, snsConfirmationUrl, label }] = [currentRefusal(one), one];
    const accepted = lastAccepted ? `last alert ${requestText(lastAccepted)}` : 'waiting for the next alert';
    const waiting = snsConfirmationUrl ? 'confirm the SNS subscription: see "integration show"' : accepted;
    const status = refusal ? `refused ${requestText(refusal)}` : waiting;
    const name = `${one.name}${label && ` (${label})`}`;
    return [one.channelTitle, name, shortId(one), String(one.rules.rules.length), status];
  });
  return printableTable([['CHANNEL', 'NAME', 'ID', 'RULES', 'STATUS'], ...rows]);
}

export function detailsTable(integration: Integration): string {
  const { name, label, channelTitle, lastAccepted, lastRefused, snsConfirmationUrl, jsonFields } =
    integration;
  return printableTable([
    ['name', name],
    ...(label ? [['label', label]] : []),
    ['channel', channelTitle],
    ['id', shortId(integration)],
    ['last accepted', lastAccepted ? requestText(lastAccepted) : 'none recorded'],
    ['last refused', lastRefused ? requestText(lastRefused) : 'none recorded'],
    ...(snsConfirmationUrl ? [['confirm SNS', snsConfirmationUrl]] : []),
    ...ruleRows(integration.rules, integration.paging),
    ...fieldRows(jsonFields),
  ]);
}

export function ruleRows({ rules, workingHours, timeZone }: AlertRules, paging: IntegrationPaging): Rows {
  const hours = `${restrictionTexts(workingHours).join(', ')} (${timeZone || 'UTC'})`;
  return [
    ...rules.map((rule, at) => [`rule ${at + 1}`, formatRule(rule)]),
    [rules.length > 0 ? 'otherwise' : 'without rules', otherwise[paging]],
    ...(workingHours.length > 0 ? [['working hours', hours]] : []),
  ];
}

export function fieldRows({ title, key, state, resolvedValues, severity }: JsonFields): Rows {
  return [
    ['title field', title],
    ['key field', key],
    ['state field', state],
    ['resolved if', resolvedValues.join(', ')],
    ['severity field', severity],
  ].filter(([, value]) => value !== '');
}

export function previewTable(alerts: readonly PreviewedAlert[]): string {
  const rows = alerts.map((alert) => [
    localTime(alert.time),
    alert.severity ?? '-',
    alert.rule > 0 ? String(alert.rule) : '-',
    outcomeText(alert),
    shortened(alert.title, 50),
    shortened(alert.labels.map(({ name, value }) => `${name}=${value}`).join(' '), 80),
  ]);
  return printableTable([['RECEIVED', 'SEVERITY', 'RULE', 'RESULT', 'TITLE', 'LABELS'], ...rows]);
}

/** Each cell stays on one line, whatever a tool has sent. */
export function printableTable(rows: Rows): string {
  return table(rows.map((row) => row.map((cell) => printable(cell.replace(/\s/g, ' ')))));
}

function outcomeText({ time, pageTime, resolveTime }: PreviewedAlert): string {
  const paging =
    pageTime === undefined ? 'post' : pageTime > time ? `page at ${localTime(pageTime)}` : 'page';
  return resolveTime === undefined ? paging : `${paging}, resolve at ${localTime(resolveTime)}`;
}

function requestText({ time, format, problem }: IntegrationRequest): string {
  return `${localTime(time)}${format && ` (${format})`}${problem && `: ${problem}`}`;
}
