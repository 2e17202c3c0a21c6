import { createHash } from 'node:crypto';
import type { Time } from '../../../chat/context/types.js';
import { defineRecord, kinds, optionalSince, since } from '../../../chat/tables/record.js';
import type { RecordType } from '../../../chat/tables/record.js';
import { hour } from '../../../platform/time/durations.js';

const { text, number, flag, listOf, oneOf } = kinds;

/** Milliseconds after its last event for which an alert is remembered, unless it is listed as firing or waits for a time. */
export const alertLifetime = 8 * 24 * hour;
/** Milliseconds within which an equal request of a sender that retries is taken for a retry. */
export const retryTime = 5 * 60_000;

/**
 * What a source has said about one key. What people did is in the summary of the message that pages. The record has no
 * text once its step is done, and IDs, names and labels are hashes (G8).
 */
export type AlertRecord = {
  /** Identifies the outage. With `step`, it makes the IDs of messages and edits, so that repeating a step is harmless. */
  readonly id: string;
  readonly step: number;
  /** Number of the outage's message; 0: not sent yet. */
  readonly seq: number;
  /** The channel's last message before this step. */
  readonly knownSeq: number;
  /** The first message of its thread; 0: none. */
  readonly thread: number;
  /** The text that this step has yet to send or to edit in, and a reply that it has yet to send; '': none. */
  readonly text: string;
  readonly reply: string;
  /** Of the latest text. */
  readonly hash: string;
  readonly resolved: boolean;
  /** The latest event's `sharedLabels` and `count`, and the `ids` of all events in this outage. */
  readonly labels: readonly string[];
  readonly count: number;
  readonly known: readonly string[];
  /** Time of the last step, and of the last message or reply. */
  readonly time: Time;
  readonly wakeTime: Time;
  /** What this step has yet to do: make its message or reply urgent, or resolve `urgentSeq`. */
  readonly urgentAction: '' | 'ring' | 'resolve';
  /** The latest urgent, merged or held message; 0: none. No earlier one is open. */
  readonly urgentSeq: number;
  /** The alerts that need no further page: their IDs or, if the source has none, their number. */
  readonly urgentIds: readonly string[];
  readonly urgentCount: number;
  /** Empty in a record from before schema 8, which has none of the following. */
  readonly groupId: string;
  /** The `names` in this outage. */
  readonly names: readonly string[];
  /** The latest `startTime` and `endTime` of any outage. */
  readonly startTime: Time;
  readonly endTime: Time;
  /** When a rule pages, and when it resolves; 0: never. */
  readonly pageTime: Time;
  readonly resolveTime: Time;
  /** No trigger has been allowed to page since the alert was last quiet. */
  readonly isUnpaged: boolean;
};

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

type Stored = Omit<AlertRecord, 'urgentAction'> & Partial<Pick<AlertRecord, 'urgentAction'>>;

const stored = defineRecord<Stored>('post of a webhook', {
  id: text,
  step: number,
  seq: number,
  knownSeq: number,
  thread: number,
  text,
  reply: text,
  hash: text,
  resolved: flag,
  labels: listOf(text),
  count: number,
  known: listOf(text),
  time: number,
  wakeTime: number,
  urgentAction: optionalSince(2, oneOf('', 'ring', 'resolve')),
  urgentSeq: since(2, number, 0),
  urgentIds: since(2, listOf(text), []),
  urgentCount: since(2, number, 0),
  groupId: since(3, text, ''),
  names: since(3, listOf(text), []),
  startTime: since(3, number, 0),
  endTime: since(3, number, 0),
  pageTime: since(3, number, 0),
  resolveTime: since(3, number, 0),
  isUnpaged: since(3, flag, false),
});

/** A record of version 1 belongs to an alert that never paged. */
export const alertRecord: RecordType<AlertRecord> = {
  encode: (record) => stored.encode(record),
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
