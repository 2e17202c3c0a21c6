// Converts the timeline of an urgent message, for the server and its clients.
import type { MessageInitShape } from '@bufbuild/protobuf';
import { timestampFromMs, timestampMs } from '@bufbuild/protobuf/wkt';
import * as api from '../api/holdfast/v1/urgent_pb.js';
import type {
  AlertEventKind,
  AttemptStage,
  DeliveryMethod,
  DeliveryResult,
  TimelineEntry,
  UrgentEventKind,
} from '../model/content/urgent-timeline.js';
import { Names } from './names.js';

export const methodNames = new Names<DeliveryMethod, api.DeliveryMethod>({
  app: api.DeliveryMethod.APP,
  push: api.DeliveryMethod.PUSH,
  email: api.DeliveryMethod.EMAIL,
  hook: api.DeliveryMethod.HOOK,
  ntfy: api.DeliveryMethod.NTFY,
  pushover: api.DeliveryMethod.PUSHOVER,
  sms: api.DeliveryMethod.SMS,
  voice: api.DeliveryMethod.VOICE,
});

export const resultNames = new Names<DeliveryResult, api.DeliveryResult>({
  accepted: api.DeliveryResult.ACCEPTED,
  refused: api.DeliveryResult.REFUSED,
  failed: api.DeliveryResult.FAILED,
  givenUp: api.DeliveryResult.GIVEN_UP,
  quietHours: api.DeliveryResult.QUIET_HOURS,
  noDevice: api.DeliveryResult.NO_DEVICE,
  noAddress: api.DeliveryResult.NO_ADDRESS,
  noMailServer: api.DeliveryResult.NO_MAIL_SERVER,
  queued: api.DeliveryResult.QUEUED,
  limited: api.DeliveryResult.LIMITED,
  notConfigured: api.DeliveryResult.NOT_CONFIGURED,
  delivered: api.DeliveryResult.DELIVERED,
  noAnswer: api.DeliveryResult.NO_ANSWER,
  undelivered: api.DeliveryResult.UNDELIVERED,
});

const stageNames = new Names<AttemptStage, api.AttemptStage>({
  send: api.AttemptStage.SEND,
  repeat: api.AttemptStage.REPEAT,
  step: api.AttemptStage.STEP,
  owners: api.AttemptStage.OWNERS,
  again: api.AttemptStage.AGAIN,
});

const eventNames = new Names<UrgentEventKind, api.UrgentEventKind>({
  stepBegun: api.UrgentEventKind.STEP_BEGUN,
  noRecipients: api.UrgentEventKind.NO_RECIPIENTS,
  reachedNobody: api.UrgentEventKind.REACHED_NOBODY,
  ownersPaged: api.UrgentEventKind.OWNERS_PAGED,
  ownersTold: api.UrgentEventKind.OWNERS_TOLD,
  senderTold: api.UrgentEventKind.SENDER_TOLD,
  expiryTold: api.UrgentEventKind.EXPIRY_TOLD,
});

const actionNames = new Names<AlertEventKind, api.AlertEventKind>({
  acknowledged: api.AlertEventKind.ACKNOWLEDGED,
  resolved: api.AlertEventKind.RESOLVED,
  snoozed: api.AlertEventKind.SNOOZED,
  escalated: api.AlertEventKind.ESCALATED,
  handedOver: api.AlertEventKind.HANDED_OVER,
  pagedAgain: api.AlertEventKind.PAGED_AGAIN,
  shiftBegun: api.AlertEventKind.SHIFT_BEGUN,
  unresolvedTold: api.AlertEventKind.UNRESOLVED_TOLD,
  roundBegun: api.AlertEventKind.ROUND_BEGUN,
});

export function encodeTimelineEntry(
  entry: TimelineEntry,
): MessageInitShape<typeof api.UrgentTimelineEntrySchema> {
  const { attempt, stage, step, time } = entry;
  const common = { attempt, step, stage: stageNames.valueOf(stage), time: timestampFromMs(time) };
  if (entry.type === 'event')
    return { ...common, type: { case: 'event', value: eventNames.valueOf(entry.event) } };
  if (entry.type === 'action') {
    const { event, by, people, team = '', until } = entry;
    const details = {
      ...(by !== undefined && { by }),
      ...(until !== undefined && { until: timestampFromMs(until) }),
    };
    const value = { kind: actionNames.valueOf(event), people: [...people], team, ...details };
    return { ...common, type: { case: 'action', value } };
  }
  const { accountId, username, hookId = '', count } = entry;
  const value = {
    accountId,
    username,
    hookId,
    method: methodNames.valueOf(entry.method),
    result: resultNames.valueOf(entry.result),
    count,
    lastTime: timestampFromMs(entry.lastTime),
  };
  return { ...common, type: { case: 'delivery', value } };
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
