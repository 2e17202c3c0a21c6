import type { Time } from '../../../chat/context/types.js';
import { isTimeZone } from '../../../chat/people/time-zone.js';
import { zonedText } from '../../../model/content/on-call.js';
import { literal, withEscapes } from '../../../model/markup/literal-text.js';
import { bold } from '../../../model/markup/markup-writer.js';
import type { AlertSource } from '../../../model/content/monitors.js';
import { durationInWords } from '../../../platform/time/time-units.js';
import type { WindowRecord } from '../alerts/tables.js';
import type { HeartbeatRecord } from './tables.js';

export type MonitorChange = 'paused' | 'resumed' | 'deleted';

export function downText({ name, cause, periodSeconds, lastSeenTime, downTime }: HeartbeatRecord): string {
  if (cause === 'failed')
    return `🔴 ${heading('Heartbeat failed', name)}\nThe job reported a failure at ${timeText(downTime)}.`;
  const last =
    lastSeenTime === 0 ? 'It has never been called.' : `The last call was at ${timeText(lastSeenTime)}.`;
  const doubt =
    cause === 'unsure' ? ' Holdfast was repeatedly unavailable, so calls may have been lost.' : '';
  return `🔴 ${heading('Heartbeat missed', name)}\nThis monitor expects a call every ${durationInWords(periodSeconds)}. ${last}${doubt}`;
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
