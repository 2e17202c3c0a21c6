import { encodeKey } from '../../storage/kv/key-codec.js';
import type { Key } from '../../storage/kv/store.js';
import type { Time } from '../../chat/context/types.js';
import { keyIn } from '../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../chat/tables/record.js';
import { defineTable } from '../../chat/tables/table.js';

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

export const scheduledTables = {
  scheduled: defineTable({
    key: keyIn.user<[id: string]>('o'),
    record: defineRecord<ScheduledRecord>('scheduled message', 1, {
      ...{ conversationId: text, peerId: text, text, sendTime: number },
      ...{ replyTo: number, threadSeq: number, alsoToGroup: flag, title: text },
      state: oneOf('waiting', 'sending', 'refused'),
      ...{ refusal: text, knownSeq: maybe(number), ticket: text },
    }),
  }),
  scheduling: defineTable({
    key: keyIn.user('on'),
    record: defineRecord<SchedulingRecord>('count of scheduled messages', 1, { count: number }),
    changeEvent: 'scheduled',
  }),
  /** Partition service: its key says when to look at which scheduled message. */
  reminder: defineTable({
    key: keyIn.service<[time: number, accountId: string, id: string, ticket: string]>('e'),
    record: defineRecord<object>('reminder of a scheduled message', 1, {}),
  }),
  /** Exists from a rewind until the messages are held that came due before the service started again. */
  reopening: defineTable({
    key: keyIn.store('reopening'),
    record: defineRecord<object>('reopening after a rewind', 1, {}),
  }),
};

type Due = Pick<ScheduledRecord, 'sendTime' | 'ticket'>;

export const scheduledKeys = {
  reminder: (accountId: string, id: string, { sendTime, ticket }: Due): Key =>
    encodeKey(['s', 'service', 'e', sendTime, accountId, id, ticket]),
};
