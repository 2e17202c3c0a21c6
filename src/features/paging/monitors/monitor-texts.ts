import type { Time } from '../../../chat/context/types.js';
import { literal, withEscapes } from '../../../model/markup/literal-text.js';
import { bold, codeSpan, fenced, joined } from '../../../model/markup/markup-writer.js';
import type { AlertSource } from '../../../model/content/monitors.js';
import { durationInWords } from '../../../platform/time/time-units.js';
import { isTimeZone } from '../../../platform/time/time-zone.js';
import { zonedText } from '../../../platform/time/zoned-text.js';
import type { WindowRecord } from '../alerts/tables.js';
import type { HeartbeatRecord } from './tables.js';

export type MonitorChange = 'paused' | 'resumed' | 'deleted';

/** Of the monitors that a message lists. */
const maxNames = 20;

/** `absentNodes`: the IDs of the nodes whose calls don't reach the store. */
export function downText(monitor: HeartbeatRecord, absentNodes: readonly string[]): string {
  const { name, cause, downTime, exitCode, log } = monitor;
  const [title, reason] =
    cause === 'failed'
      ? ['Heartbeat failed', `The job reported a failure at ${timeText(downTime)}.`]
      : ['Heartbeat missed', missedText(monitor)];
  return joined([
    `🔴 ${heading(title, name)}`,
    reason,
    cause === 'failed' ? '' : absenceText(absentNodes),
    exitCode > 0 ? `Last exit code: ${exitCode}` : '',
    fenced(log),
  ]);
}

function absenceText(nodeIds: readonly string[]): string {
  if (nodeIds.length === 0) return '';
  const names = nodeIds.map(plain).join(', ');
  return nodeIds.length === 1
    ? `Holdfast's node ${names} is down or cut off. If the job calls only that node, the job may be fine.`
    : `Holdfast's nodes ${names} are down or cut off. If the job calls only those nodes, the job may be fine.`;
}

function missedText({ cause, periodSeconds, cron, timeZone, lastSeenTime }: HeartbeatRecord): string {
  if (cause === 'unfinished')
    return `The job started at ${timeText(lastSeenTime)}, and didn't report its end in time.`;
  const when =
    cron === ''
      ? `every ${durationInWords(periodSeconds)}`
      : `on the schedule ${codeSpan(cron)} (${plain(timeZone || 'UTC')})`;
  const last =
    lastSeenTime === 0
      ? 'It has never been called.'
      : `The last call was at ${timeText(lastSeenTime, timeZone)}.`;
  const doubt =
    cause === 'unsure' ? ' Holdfast was repeatedly unavailable, so calls may have been lost.' : '';
  return `This monitor expects a call ${when}. ${last}${doubt}`;
}

/** `upSince`: the end of Holdfast's downtime. */
export function excuseText(names: readonly string[], upSince: Time): string {
  const more = names.length > maxNames ? ` and ${names.length - maxNames} more` : '';
  return (
    `⚪ ${heading('Heartbeat excused', names.slice(0, maxNames).join(', ') + more)}\n` +
    `Holdfast was unavailable until ${timeText(upSince)}, so heartbeats may have been lost. ` +
    `Nobody is paged for them. Check that ${names.length === 1 ? 'the job' : 'the jobs'} ran.`
  );
}

export function upText({ name, state, downTime, upTime }: HeartbeatRecord): string {
  const duration = `It was down for ${durationInWords(Math.max(1, Math.round((upTime - downTime) / 1_000)))}.`;
  if (state === 'called') return `🟢 ${heading('Heartbeat recovered', name)}\n${duration}`;
  return `⚪ ${heading(state === 'deleted' ? 'Monitor deleted' : 'Monitor paused', name)}\n${duration}`;
}

/** `deed` starts with a verb. `username`: who did it, unless they post the announcement themselves. */
export function announcementText(deed: string, username?: string): string {
  return `🔧 ${username === undefined ? deed.charAt(0).toUpperCase() + deed.slice(1) : `${plain(username)} ${deed}`}`;
}

export function changeText(change: MonitorChange, name: string): string {
  const effect = change === 'paused' ? " It won't page until it's resumed." : '';
  return `${change} the heartbeat monitor ${plain(name)}.${effect}`;
}

export function startText(source: AlertSource, window: WindowRecord, now: Time, zone: string): string {
  const { startTime, endTime, reason } = window;
  const duration = durationInWords(Math.ceil((endTime - startTime) / 1_000));
  const [verb, from] =
    startTime > now ? ['scheduled', ` from ${timeText(startTime, zone)}`] : ['started', ''];
  return (
    `${verb} a maintenance window for ${sourceText(source)}${from} until ${timeText(endTime, zone)} (${duration}). ` +
    `During the window, these alerts are posted but don't page.${reason && `\nReason: ${plain(reason)}`}`
  );
}

export function endText(source: AlertSource, window: WindowRecord, now: Time, zone: string): string {
  const what = `the maintenance window for ${sourceText(source)}`;
  return window.startTime > now
    ? `canceled ${what} that was scheduled for ${timeText(window.startTime, zone)}.`
    : `ended ${what} early.`;
}

function sourceText({ kind, name }: AlertSource): string {
  if (kind === 'channel') return 'all alerts in this channel';
  return kind === 'bot' ? `alerts from ${plain(name)}` : `the heartbeat monitor ${plain(name)}`;
}

function heading(what: string, name: string): string {
  return withEscapes(bold(`${what}: ${literal(name)}`));
}

function plain(text: string): string {
  return withEscapes(literal(text));
}

function timeText(time: Time, zone = ''): string {
  const known = isTimeZone(zone) ? zone : 'UTC';
  return `${zonedText(time, known)} ${plain(known)}`;
}
