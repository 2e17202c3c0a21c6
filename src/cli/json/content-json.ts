import type { Button, Content } from '../../model/content/content.js';
import type { FileKind } from '../../model/content/file-kind.js';
import type { Urgent, UrgentDetails } from '../../model/content/urgent.js';
import { iso } from './iso-time.js';

export function contentJson(content: Content) {
  if (content.type === 'urgent') return { urgent: urgentJson(content) };
  if (content.type === 'buttons') return { buttons: content.buttons.map(buttonJson) };
  if (content.type === 'call') {
    const { video, outcome = null, seconds = 0 } = content;
    return { call: { video, outcome, duration_seconds: seconds } };
  }
  const { question, options, single, closed } = content;
  return { poll: { question, options, single, closed } };
}

export function buttonJson({ id, label, value = '', style, url = '', rowId = '' }: Button) {
  return { id, label, value, style: style ?? null, url, row_id: rowId };
}

export function fileKindJson(kind: FileKind) {
  return kind.type === 'voice'
    ? { voice: { duration_seconds: kind.seconds, waveform: kind.waveform } }
    : { sticker: { id: kind.id, mood: kind.mood ?? '' } };
}

const reachNames = { push: 'push', connected: 'connected', quietHours: 'quiet_hours', noDevice: 'no_device' };

export function urgentDetailsJson({ urgent, nextStepTime, recipients }: UrgentDetails) {
  return {
    ...urgentJson(urgent),
    next_step_time: nextStepTime === undefined ? null : iso(nextStepTime),
    recipients: recipients.map(({ username, step, acknowledgeTime, reach }) => ({
      username,
      step,
      acknowledge_time: acknowledgeTime === undefined ? null : iso(acknowledgeTime),
      reach: reach ? reachNames[reach] : null,
    })),
  };
}

function urgentJson(urgent: Urgent) {
  return {
    mode: urgent.mode,
    state: urgent.state,
    addressed_count: urgent.addressedCount,
    acknowledged_count: urgent.acknowledgedCount,
    steps_begun: urgent.stepsBegun,
    ended_by: urgent.endedBy ?? null,
    end_time: urgent.endTime === undefined ? null : iso(urgent.endTime),
  };
}
