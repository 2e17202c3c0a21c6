import { encodeKey, rangeOf } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';
import type { Time } from '../context/types.js';
import { defineRecord, kinds } from './record.js';

const { text, number, flag, maybe, oneOf } = kinds;

/** Partition user: a message that is to be sent later. The key has its id. */
export type ScheduledRecord = {
  readonly conversationId: string;
  /** Account id of the other person, if the conversation may have no message yet; otherwise ''. */
  readonly peerId: string;
  readonly text: string;
  readonly sendTime: Time;
  readonly replyTo: number;
  readonly threadSeq: number;
  readonly alsoToGroup: boolean;
  readonly title: string;
  /** 'sending': a node may have sent it, so it does not change any more. */
  readonly state: 'waiting' | 'sending' | 'refused';
  /** The reason for the state 'refused'; otherwise ''. */
  readonly refusal: string;
  /** The last message of the conversation before the first attempt (G3); null: there was no attempt. */
  readonly knownSeq: number | null;
  /** New for each change by the user. It tells the record's own reminder from outdated ones. */
  readonly ticket: string;
};

/** Partition user: written with every change to the scheduled messages. It stays when there are none. */
export type SchedulingRecord = { readonly count: number };

export const scheduledRecords = {
  scheduled: defineRecord<ScheduledRecord>('scheduled message', 1, {
    ...{ conversationId: text, peerId: text, text, sendTime: number },
    ...{ replyTo: number, threadSeq: number, alsoToGroup: flag, title: text },
    state: oneOf('waiting', 'sending', 'refused'),
    ...{ refusal: text, knownSeq: maybe(number), ticket: text },
  }),
  scheduling: defineRecord<SchedulingRecord>('count of scheduled messages', 1, { count: number }),
  /** Partition service: its key says when to look at which scheduled message. */
  reminder: defineRecord<object>('reminder of a scheduled message', 1, {}),
  /** Exists from a rewind until the messages are held that came due before the service started again. */
  reopening: defineRecord<object>('reopening after a rewind', 1, {}),
};

type Due = Pick<ScheduledRecord, 'sendTime' | 'ticket'>;

export const scheduledKeys = {
  message: (accountId: string, id: string): Key => encodeKey(['u', accountId, 'o', id]),
  messages: (accountId: string): KeyRange => rangeOf(['u', accountId, 'o']),
  count: (accountId: string): Key => encodeKey(['u', accountId, 'on']),
  reminder: (accountId: string, id: string, { sendTime, ticket }: Due): Key =>
    encodeKey(['s', 'service', 'e', sendTime, accountId, id, ticket]),
  /** Of all people, the earliest first. */
  reminders: (): KeyRange => rangeOf(['s', 'service', 'e']),
};
