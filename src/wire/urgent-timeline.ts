// Converts the timeline of an urgent message, for the server and its clients.
import { timestampMs } from '@bufbuild/protobuf/wkt';
import * as api from '../api/holdfast/v1/urgent_pb.js';
import type { TimelineEntry } from '../model/content/urgent-timeline.js';
import { oneofOf } from './encode-plain.js';
import { namesOf } from './enum-names.js';

export const methodNames = namesOf(api.DeliveryMethodSchema);

export const resultNames = namesOf(api.DeliveryResultSchema);

const stageNames = namesOf(api.AttemptStageSchema);

const eventNames = namesOf(api.UrgentEventKindSchema);

const actionNames = namesOf(api.AlertEventKindSchema);

export function encodeTimelineEntry(entry: TimelineEntry) {
  if (entry.type === 'event') return { ...entry, type: { case: entry.type, value: entry.event } };
  return { ...entry, type: oneofOf(entry.type === 'action' ? { ...entry, kind: entry.event } : entry) };
}

/** Undefined for an entry that this version does not know. */
export function decodeTimelineEntry(entry: api.UrgentTimelineEntry): TimelineEntry | undefined {
  const { attempt, step, type } = entry;
  const stage = stageNames.nameOf(entry.stage);
  if (!stage || !entry.time || !type.case) return undefined;
  const common = { attempt, stage, step, time: timestampMs(entry.time) };
  if (type.case === 'event') {
    const event = eventNames.nameOf(type.value);
    return event && { type: 'event', ...common, event };
  }
  if (type.case === 'action') {
    const { kind, by, people, team, until } = type.value;
    const event = actionNames.nameOf(kind);
    const details = {
      ...(by !== undefined && { by }),
      ...(team !== '' && { team }),
      ...(until && { until: timestampMs(until) }),
    };
    return event && { type: 'action', ...common, event, people, ...details };
  }
  const { accountId, username, hookId, count, lastTime = entry.time } = type.value;
  const [method, result] = [methodNames.nameOf(type.value.method), resultNames.nameOf(type.value.result)];
  if (!method || !result) return undefined;
  const recipient = { accountId, username, ...(hookId !== '' && { hookId }) };
  return {
    type: 'delivery',
    ...common,
    ...recipient,
    method,
    result,
    count,
    lastTime: timestampMs(lastTime),
  };
}
