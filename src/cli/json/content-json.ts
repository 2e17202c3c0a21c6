import type { Button, Content } from '../../model/content/content.js';
import type { FileKind } from '../../model/content/file-kind.js';
import { firstAcknowledgement } from '../../model/content/urgent-actions.js';
import type { UrgentTimeline } from '../../model/content/urgent-timeline.js';
import type { Urgent, UrgentDetails } from '../../model/content/urgent.js';
import { iso } from './iso-time.js';

export function contentJson(content: Content) {
  if (content.type === 'urgent') return { urgent: urgentJson(content) };
  if (content.type === 'buttons') return { buttons: content.buttons.map(buttonJson) };
  if (content.type === 'call') {
    const { video, outcome = null, seconds = 0, participants = [] } = content;
    return { call: { video, outcome, duration_seconds: seconds, participants } };
  }
  const { question, options, single, closed } = content;
  return { poll: { question, options, single, closed } };
}

export function buttonJson({ id, label, value = '', style, url = '', rowId = '', confirm }: Button) {
  return { id, label, value, style: style ?? null, url, row_id: rowId, ...(confirm && { confirm }) };
}

export function fileKindJson(kind: FileKind) {
  return kind.type === 'voice'
    ? { voice: { duration_seconds: kind.seconds, waveform: kind.waveform } }
    : { sticker: { id: kind.id, mood: kind.mood ?? '' } };
}

export function urgentDetailsJson({ urgent, nextStepTime, recipients }: UrgentDetails) {
  return {
    ...urgentJson(urgent),
    next_step_time: nextStepTime === undefined ? null : iso(nextStepTime),
    recipients: recipients.map(({ username, step, asOwner = false, acknowledgeTime, reach }) => ({
      username,
      step,
      as_owner: asOwner,
      acknowledge_time: acknowledgeTime === undefined ? null : iso(acknowledgeTime),
      reach: reach ? snakeCase(reach) : null,
    })),
  };
}

export function timelineJson({ entries, deliveriesWithheld }: UrgentTimeline) {
  const timeline = entries.map((entry) => {
    const common = { time: iso(entry.time), attempt: entry.attempt, stage: entry.stage, step: entry.step };
    if (entry.type === 'event') return { ...common, event: snakeCase(entry.event) };
    if (entry.type === 'action') {
      const { event, by = null, people, team = null, until } = entry;
      return { ...common, event: snakeCase(event), by, people, team, until: isoOrNull(until) };
    }
    const { username, hookId = null, method, result, count, lastTime } = entry;
    const recipient = { username: username || null, hook_id: hookId };
    return { ...common, ...recipient, method, result: snakeCase(result), count, last_time: iso(lastTime) };
  });
  return { timeline, deliveries_withheld: deliveriesWithheld };
}

export function snakeCase(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

function isoOrNull(time: number | undefined): string | null {
  return time === undefined ? null : iso(time);
}

function urgentJson(urgent: Urgent) {
  const { acknowledgedBy = null, acknowledgeTime } = firstAcknowledgement(urgent);
  return {
    mode: urgent.mode,
    state: urgent.state,
    addressed_count: urgent.addressedCount,
    acknowledged_count: urgent.acknowledgedCount,
    steps_begun: urgent.stepsBegun,
    reached_nobody: urgent.reachedNobody === true,
    ended_by: urgent.endedBy ?? null,
    end_time: isoOrNull(urgent.endTime),
    acknowledged_by: acknowledgedBy,
    acknowledge_time: isoOrNull(acknowledgeTime),
    snoozed: urgent.snoozed === true,
    reopen_time: isoOrNull(urgent.reopenTime),
  };
}
