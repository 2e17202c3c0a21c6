import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, since } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, number, listOf, oneOf } = kinds;

export const noticeMethods = ['push', 'email'] as const;
export type NoticeMethod = (typeof noticeMethods)[number];

/** The events of one subject. It has no name of a channel and nothing of a message's content. */
export type NoticeRecord = {
  readonly kind: string;
  readonly conversationId: string;
  /** `step`, `seq` and `time` describe the latest event. 0: none. */
  readonly step: number;
  readonly seq: number;
  readonly time: Time;
  /** Hashes of the ids of the latest events. */
  readonly ids: readonly string[];
  /** Events so far, and how many of them are dismissed, pushed and emailed. */
  readonly total: number;
  readonly dismissed: number;
  readonly push: number;
  readonly email: number;
  /** When a push or an email was last accepted; 0: never. */
  readonly pushTime: Time;
  readonly emailTime: Time;
  /** For notices about on-call schedules; otherwise empty and 0. See `onCall` of `Notice`. */
  readonly schedule: string;
  readonly personId: string;
  readonly startTime: Time;
};

/** Whether the latest notices of a subject have reached anybody. */
export type NoticeOutcomeRecord = {
  readonly kind: string;
  readonly state: 'sending' | 'unreached' | 'reached';
  readonly time: Time;
  /** The messages that the notices are about. None if that is unknown, or if there are too many. */
  readonly conversationId: string;
  readonly seqs: readonly number[];
};

export const noticeTables = {
  notice: defineTable({
    key: keyIn.user<[subject: string]>('nt'),
    record: defineRecord<NoticeRecord>('notice to a person', {
      kind: text,
      conversationId: text,
      step: number,
      seq: number,
      time: number,
      ids: listOf(text),
      total: number,
      dismissed: number,
      push: number,
      email: number,
      pushTime: number,
      emailTime: number,
      schedule: since(2, text, ''),
      personId: since(2, text, ''),
      startTime: since(2, number, 0),
    }),
    export: false,
  }),
  /** Written whenever the list changes, for checks and for the event streams. */
  head: defineTable({
    key: keyIn.user('ntn'),
    record: defineRecord<object>('head of notices', {}),
    changeEvent: 'notices',
    export: false,
  }),
  /** The person may have notices to be sent by the method in the key. */
  pointer: defineTable({
    key: keyIn.service<[accountId: string, method: NoticeMethod]>('nt'),
    record: defineRecord<object>('pointer to notices', {}),
  }),
  outcome: defineTable({
    key: keyIn.service<[subject: string]>('nto'),
    record: defineRecord<NoticeOutcomeRecord>('outcome of a notice', {
      kind: text,
      state: oneOf('sending', 'unreached', 'reached'),
      time: number,
      conversationId: since(2, text, ''),
      seqs: since(2, listOf(number), []),
    }),
  }),
};
