import { circleOf } from '../../../../model/slack/colours.js';
import type { PayloadPart } from '../../../../model/slack/payload-part.js';
import {
  isGreen,
  uncertainAlert,
  startOf,
  threadNote,
  type Reading,
  type ToolRequest,
} from './tool-request.js';
import { singleAlert } from '../../../paging/alerts/alert-event.js';

// Alertmanager and Grafana report a group of alerts in one card. Slack's format has no field for the group's key, so the
// key comes from their default title: `[FIRING:2] labels of the group (other labels that all alerts have)`. With any other
// title the key is less certain, but the alert fires all the same.

type Title = { readonly resolved: boolean; readonly count: number; readonly name: string };

const maxTitle = 2_000;

/** Also reads the titles of other senders that imitate Alertmanager's. */
export function alertmanagerAlert(request: ToolRequest): Reading {
  const { payload, card, sender } = request;
  const isAlertmanager = sender === 'Alertmanager' || card.text('title_link').includes('/#/alerts?receiver=');
  const [title, fallback] = [card.exact('title'), startOf(card, 'fallback').slice(0, maxTitle)];
  // Alertmanager's fallback keeps the labels also if a custom title is the same for all alerts.
  const link = fallback.search(/ \| https?:\/\/\S*$/);
  const lines = [...(link < 0 ? [title, fallback] : [fallback.slice(0, link), title]), payload.text('text')];
  for (const line of lines) {
    const read = readTitle(line, card);
    if (read && isKey(read, line)) return groupAlert(payload, read);
  }
  const [marked] = lines.flatMap((line) => (line.startsWith('[') ? (readTitle(line, card) ?? []) : []));
  return isAlertmanager || marked ? guessedAlert(request, marked?.resolved ?? isGreen(card)) : undefined;
}

export function grafanaAlert(request: ToolRequest): Reading {
  const { payload, card, sender } = request;
  if (sender !== 'Grafana' && !/^Grafana v\d/.test(card.text('footer'))) return undefined;
  const [line, rule] = [card.exact('title'), card.text('title_link')];
  const title = readTitle(line, card);
  const isDefault = title && isKey(title, line) && /[ )]$/.test(line);
  if (isDefault) return groupAlert(payload, title);
  if (!title && payload.text('thread_ts') !== '')
    return threadNote(payload, card.text('image_url') || payload.text('text'));
  // A custom title can be the same for all rules.
  const listed = listedAlert(`grafana ${payload.text('channel')} ${rule}`, startOf(card, 'text'));
  if (listed) return listed;
  if (title?.name) return groupAlert(payload, { ...title, name: `${rule} ${title.name}` });
  return alertmanagerAlert(request) ?? guessedAlert(request, isGreen(card));
}

function readTitle(text: string, card: PayloadPart): Title | undefined {
  const [line = ''] = text.slice(0, maxTitle).trim().split('\n');
  const [status, word = '', count = '1'] =
    /^[^[]{0,40}\[(firing|resolved)(?::(\d{1,6}))?[^\]]{0,40}\]/i.exec(line) ?? [];
  if (status === undefined) return undefined;
  // In a red card, the word can be part of a name. Only the default title outranks a color that never changes.
  const isTrusted = line.startsWith('[RESOLVED]') || circleOf(card.text('color')) !== '🔴';
  const resolved = word.toLowerCase() === 'resolved' && isTrusted;
  return { resolved, count: resolved ? 0 : Number(count), name: line.slice(status.length).trim() };
}

/** The default title of alerts that share no label ends with two spaces. Other titles without a name identify nothing. */
function isKey({ name }: Title, line: string): boolean {
  return name !== '' || line.endsWith(']  ');
}

function groupAlert(payload: PayloadPart, { resolved, count, name }: Title): Reading {
  const at = lastBracket(name);
  const labels = at < 0 ? [] : name.slice(at + 1, -1).split(/\s+/);
  const subject = `${payload.text('channel')} ${(at < 0 ? name : name.slice(0, at)).trim()}`;
  return { event: { ...singleAlert(subject, resolved), sharedLabels: labels, count } };
}

/** Where the brackets open with which a title ends; -1: it ends otherwise. The name of a rule can have brackets, too. */
function lastBracket(title: string): number {
  if (!title.endsWith(')')) return -1;
  for (let at = title.length - 1, depth = 0; at >= 0; at -= 1) {
    depth += title[at] === ')' ? 1 : title[at] === '(' ? -1 : 0;
    if (depth === 0) return at;
  }
  return title.indexOf('(');
}

/** Grafana's default text lists the labels of each alert: first of those that fire, then of those that have ended. */
function listedAlert(subject: string, text: string): Reading {
  if (!/^\*\*(?:Firing|Resolved)\*\*\n/.test(text)) return undefined;
  const labelsIn = (part: string) =>
    Array.from(part.matchAll(/^Labels:\n((?: - .*\n)+)Annotations:/gm), ([, lines = '']) =>
      lines.trimEnd().split('\n'),
    );
  const [first, ...others] = labelsIn(text);
  if (!first) return undefined;
  const resolved = text.startsWith('**Resolved**');
  const count = resolved ? 0 : Math.max(1, labelsIn(text.split('\n**Resolved**\n')[0] ?? '').length);
  const labels = first.filter((label) => others.every((other) => other.includes(label)));
  return { event: { ...singleAlert(subject, resolved), sharedLabels: labels, count } };
}

/** Takes all that a custom card says for its key, except its state. Two alerts must never share a key. */
function guessedAlert({ payload, card }: ToolRequest, resolved: boolean): Reading {
  // The default title in another language: `[AUSGELÖST:2]` and `[BEHOBEN]`.
  const status = resolved ? /^\[[\p{Lu}\p{Lo} ]{1,40}\]/u : /^\[[\p{L} ]{1,40}:\d{1,6}\]/u;
  const texts = [
    startOf(card, 'title').replace(status, ''),
    ...[payload, card].map((part) => startOf(part, 'text')),
    card.has('title') || card.has('text') ? '' : startOf(card, 'fallback'),
    ...card.parts('fields').map((field) => startOf(field, 'value')),
  ];
  const words = texts
    .join(' ')
    .replace(/(?<!\S):[a-z_]{1,40}:(?!\S)|\b(?:firing|resolved)\b(?::\d+)?/gi, ' ')
    .match(/[\p{L}\p{N}]+/gu);
  const subject = `custom ${payload.text('channel')} ${card.text('title_link')} ${words?.join(' ') ?? ''}`;
  return uncertainAlert(subject, resolved);
}
