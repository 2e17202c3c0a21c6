import { createHash } from 'node:crypto';
import {
  defineRecord,
  kinds,
  optionalSince,
  since,
  type RecordOf,
  type RecordType,
} from '../../../chat/tables/record.js';
import { hour } from '../../../platform/time/durations.js';

const { text, number, time, flag, listOf, oneOf } = kinds;

/** Milliseconds after its last event for which an alert is remembered, unless it is listed as firing or waits for a time. */
export const alertLifetime = 8 * 24 * hour;
/** Milliseconds within which an equal request of a sender that retries is taken for a retry. */
export const retryTime = 5 * 60_000;

/**
 * What a source has said about one key. What people did is in the summary of the message that pages. The record has no
 * text once its step is done, and IDs, names and labels are hashes (G8).
 */
export type AlertRecord = Stored & { readonly urgentAction: NonNullable<Stored['urgentAction']> };
type Stored = RecordOf<typeof stored>;
const stored = defineRecord('post of a webhook', {
  /** Identifies the outage. With `step`, it makes the IDs of messages and edits, so that repeating a step is harmless. */
  id: text,
  step: number,
  /** Number of the outage's message; 0: not sent yet. */
  seq: number,
  /** The channel's last message before this step. */
  knownSeq: number,
  /** The first message of its thread; 0: none. */
  thread: number,
  /** The text that this step has yet to send or to edit in, and a reply that it has yet to send; '': none. */
  text,
  reply: text,
  /** Of the latest text. */
  hash: text,
  resolved: flag,
  /** The latest event's `sharedLabels` and `count`, and the `ids` of all events in this outage. */
  labels: listOf(text),
  count: number,
  known: listOf(text),
  /** Time of the last step, and of the last message or reply. */
  time,
  wakeTime: time,
  /** What this step has yet to do: make its message or reply urgent, or resolve `urgentSeq`. */
  urgentAction: optionalSince(2, oneOf('', 'ring', 'resolve')),
  /** The latest urgent, merged or held message; 0: none. No earlier one is open. */
  urgentSeq: since(2, number, 0),
  /** The alerts that need no further page: their IDs or, if the source has none, their number. */
  urgentIds: since(2, listOf(text), []),
  urgentCount: since(2, number, 0),
  /** Empty in a record from before schema 8, which has none of the following. */
  groupId: since(3, text, ''),
  /** The `names` in this outage. */
  names: since(3, listOf(text), []),
  /** The latest `startTime` and `endTime` of any outage. */
  startTime: since(3, time, 0),
  endTime: since(3, time, 0),
  /** When a rule pages, and when it resolves; 0: never. */
  pageTime: since(3, time, 0),
  resolveTime: since(3, time, 0),
  /** No trigger has been allowed to page since the alert was last quiet. */
  isUnpaged: since(3, flag, false),
});

export const blankAlert: AlertRecord = {
  id: '',
  step: 0,
  seq: 0,
  knownSeq: 0,
  thread: 0,
  text: '',
  reply: '',
  hash: '',
  resolved: false,
  labels: [],
  count: 0,
  known: [],
  time: 0,
  wakeTime: 0,
  urgentAction: '',
  urgentSeq: 0,
  urgentIds: [],
  urgentCount: 0,
  groupId: '',
  names: [],
  startTime: 0,
  endTime: 0,
  pageTime: 0,
  resolveTime: 0,
  isUnpaged: true,
};

/** A record of version 1 belongs to an alert that never paged. */
export const alertRecord: RecordType<AlertRecord> = {
  ...stored,
  decode(bytes) {
    const { urgentAction, ...record } = stored.decode(bytes);
    return {
      ...record,
      urgentAction: urgentAction ?? '',
      isUnpaged: record.isUnpaged || urgentAction === undefined,
    };
  },
};

export function isUnfinished(record: AlertRecord): boolean {
  return record.text !== '' || record.reply !== '' || record.urgentAction !== '';
}

export function hashOf(value: string): string {
  return createHash('sha256').update(value).digest('base64url').slice(0, 16);
}
