import { messageStateNote } from '../../../client/display-text/message-state-text.js';
import { senderText } from '../../../client/display-text/people-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { incidentFigures } from '../../../client/incidents/figures.js';
import type { Incident, IncidentEntry } from '../../../client/incidents/incident-client.js';
import { momentsOf } from '../../../client/incidents/moments.js';
import { spanText } from '../../../client/incidents/texts.js';
import { plainTextOf } from '../../../client/markup/plain-text.js';
import type { Message, Time } from '../../../client/types.js';
import { shownName } from '../../arguments/target.js';
import { messageJson } from '../../json/chat-json.js';
import { iso } from '../../json/iso-time.js';
import { localTime, table } from '../../output/lines.js';

/** As a person can copy it into a command. */
export function nameOf({ handle, conversationId }: Incident): string {
  return shownName(handle ? `#${handle}` : `id:${conversationId}`);
}

function durationText(incident: Incident): string | undefined {
  const { durationSeconds } = incidentFigures(incident, [], Date.now());
  return durationSeconds === undefined ? undefined : spanText(durationSeconds);
}

export function columnsOf(incident: Incident): string[] {
  const { severity, status, lead, title } = incident;
  const duration = durationText(incident) ?? 'archived';
  return [nameOf(incident), severity, status, printable(lead || 'no lead'), duration, printable(title)];
}

export function detailsText(incident: Incident, entries: readonly IncidentEntry[]): string {
  const { title, visibility, status, severity, lead, latestUpdate, updateDueTime } = incident;
  const now = Date.now();
  const unanswered = entries.flatMap((entry) =>
    entry.type === 'page' &&
    entry.message.content?.type === 'urgent' &&
    entry.message.content.state === 'open'
      ? entry.responders.flatMap((one) => (one.acknowledgeTime ? [] : one.username))
      : [],
  );
  const facts = [
    ['Channel:', `${nameOf(incident)} (${visibility}${incident.archived ? ', archived' : ''})`],
    ['Status:', status],
    ['Severity:', severity],
    ['Lead:', printable(lead || 'nobody')],
    ['Duration:', durationText(incident) ?? ''],
    ['Latest update:', latestUpdate ? messageText(latestUpdate) : status === 'resolved' ? '' : 'none'],
    [
      'Next update:',
      updateDueTime ? `${localTime(updateDueTime)}${updateDueTime < now ? ' (overdue)' : ''}` : '',
    ],
    ['Waiting for:', printable([...new Set(unanswered)].join(', '))],
  ].filter(([, value]) => value);
  const timeline = momentsOf(entries).map(({ time, who, what, message }) => [
    localTime(time),
    printable(who),
    [printable(what), message && wordsOf(message)].filter(Boolean).join(': '),
  ]);
  const followUps = entries.flatMap((entry) =>
    entry.type === 'message' && entry.followUp ? `${entry.message.seq}  ${messageText(entry.message)}` : [],
  );
  return [
    `${printable(title)}\n${table(facts)}`,
    `Timeline:\n${table(timeline)}`,
    ...(followUps.length > 0 ? [`Follow-ups:\n${followUps.join('\n')}`] : []),
  ].join('\n\n');
}

function messageText(message: Message): string {
  return `${printable(senderText(message))}: ${wordsOf(message)}`;
}

function wordsOf(message: Message): string {
  return printable(plainTextOf(message.text, message.text.length)) + messageStateNote(message);
}

function timeJson(time: Time | undefined): string | null {
  return time === undefined ? null : iso(time);
}

export function incidentJson(incident: Incident): object {
  const { conversationId, title, handle, visibility, severity, status, lead, latestUpdate, joined } =
    incident;
  return {
    conversation_id: conversationId,
    title,
    handle,
    visibility,
    severity,
    status,
    lead,
    joined,
    archived: incident.archived,
    declare_time: iso(incident.declareTime),
    resolve_time: timeJson(incident.resolveTime),
    latest_update: latestUpdate ? messageJson(latestUpdate) : null,
    update_interval_seconds: incident.updateIntervalSeconds,
    update_due_time: timeJson(incident.updateDueTime),
  };
}

export function detailsJson(incident: Incident, entries: readonly IncidentEntry[]): object {
  const figures = incidentFigures(incident, entries, Date.now());
  return {
    ...incidentJson(incident),
    duration_seconds: figures.durationSeconds ?? null,
    seconds_to_acknowledge: figures.secondsToAcknowledge ?? null,
    seconds_to_resolve: figures.secondsToResolve ?? null,
    people: figures.people,
    timeline: entries.map((entry) => ({
      type: entry.type,
      time: iso(entry.time),
      by: entry.by,
      ...entryJson(entry),
    })),
  };
}

function entryJson(entry: IncidentEntry): object {
  if (entry.type === 'change') {
    const { declared, severity = null, status = null, lead = null } = entry;
    return { declared, severity, status, lead };
  }
  const message = entry.message ? messageJson(entry.message) : null;
  switch (entry.type) {
    case 'alert':
      return {
        message,
        acknowledge_time: timeJson(entry.acknowledgeTime),
        acknowledged_by: entry.acknowledgedBy,
        resolve_time: timeJson(entry.resolveTime),
        deleted: entry.deleted === true,
      };
    case 'page': {
      const responders = entry.responders.map(({ username, acknowledgeTime }) => ({
        username,
        acknowledge_time: timeJson(acknowledgeTime),
      }));
      return { message, responders };
    }
    case 'message':
      return { message, update: entry.update, in_timeline: entry.inTimeline, follow_up: entry.followUp };
  }
}
