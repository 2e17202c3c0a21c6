import {
  alertEvents,
  attemptStages,
  deliveryMethods,
  deliveryResults,
  urgentEvents,
  type AlertEventKind,
  type AttemptLabel,
  type DeliveryMethod,
  type DeliveryResult,
  type UrgentEventKind,
} from '../../model/content/urgent-timeline.js';
import type { KeyPart } from '../../storage/kv/key-codec.js';
import type { Time } from '../context/types.js';
import { defineRecord, kinds, optionalSince } from './record.js';
import { fieldsOf } from './stored-content.js';

const { text, number, listOf, maybe, oneOf } = kinds;

/** See `AlertEvent`. People are given by their numbers. */
export type StoredAction = {
  readonly event: AlertEventKind;
  readonly by?: number;
  readonly people?: readonly number[];
  readonly team?: string;
  readonly until?: Time;
};

function isAction(value: unknown): value is StoredAction {
  const { event, by = 0, people = [], team = '', until = 0 } = fieldsOf(value);
  return oneOf(...alertEvents)(event) && number(by) && listOf(number)(people) && text(team) && number(until);
}

/** An event, an action, or else a delivery with its equal repeats. */
export type TimelineRecord = AttemptLabel & {
  readonly time: Time;
  readonly event: UrgentEventKind | null;
  readonly method: DeliveryMethod | null;
  readonly result: DeliveryResult | null;
  /** A person's number in the conversation, or the id of a hook or an account. 0 for an event. Orders actions. */
  readonly recipient: number | string;
  readonly count: number;
  readonly lastAttempt: number;
  readonly lastTime: Time;
  readonly action?: StoredAction | undefined;
};

export function eventRecord(label: AttemptLabel, event: UrgentEventKind | null, time: Time): TimelineRecord {
  const once = { count: 1, lastAttempt: label.attempt, lastTime: time };
  return { ...label, time, event, method: null, result: null, recipient: 0, ...once };
}

export type TimelinePosition = [time: number, attempt: number, rank: number, recipient: KeyPart];

/** The end of the row's key. Within one millisecond, an attempt's deliveries stand between its start and its outcome. */
export function timelinePosition(record: TimelineRecord): TimelinePosition {
  const { time, attempt, event, method, result, recipient } = record;
  if (record.action) return [time, attempt, 20_000, recipient];
  if (method && result) {
    const rank = 100 * (1 + deliveryMethods.indexOf(method)) + deliveryResults.indexOf(result);
    return [time, attempt, rank, method === 'hook' ? 0 : recipient];
  }
  const isStart = event === 'stepBegun' || event === 'ownersPaged';
  return [time, attempt, (isStart ? 0 : 10_000) + urgentEvents.findIndex((one) => one === event), 0];
}

export const timelineEntry = defineRecord<TimelineRecord>('timeline entry', {
  attempt: number,
  stage: oneOf(...attemptStages),
  step: number,
  time: number,
  event: maybe(oneOf(...urgentEvents)),
  method: maybe(oneOf(...deliveryMethods)),
  result: maybe(oneOf(...deliveryResults)),
  recipient: (value): value is number | string => number(value) || text(value),
  count: number,
  lastAttempt: number,
  lastTime: number,
  action: optionalSince(2, isAction),
});
