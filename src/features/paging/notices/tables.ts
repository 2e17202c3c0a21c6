import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, since, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, number, time, listOf, oneOf } = kinds;

export const noticeMethods = ['push', 'email'] as const;
export type NoticeMethod = (typeof noticeMethods)[number];

/** The events of one subject. It has no name of a channel and nothing of a message's content. */
export type NoticeRecord = RecordOf<typeof noticeRecord>;
const noticeRecord = defineRecord('notice to a person', {
  kind: text,
  conversationId: text,
  /** `step`, `seq` and `time` describe the latest event. 0: none. */
  step: number,
  seq: number,
  time,
  /** Hashes of the ids of the latest events. */
  ids: listOf(text),
  /** Events so far, and how many of them are dismissed, pushed and emailed. */
  total: number,
  dismissed: number,
  push: number,
  email: number,
  /** When a push or an email was last accepted; 0: never. */
  pushTime: time,
  emailTime: time,
  /** For notices about on-call schedules; otherwise empty and 0. See `onCall` of `Notice`. */
  schedule: since(2, text, ''),
  personId: since(2, text, ''),
  startTime: since(2, time, 0),
});

/** Whether the latest notices of a subject have reached anybody. */
export type NoticeOutcomeRecord = RecordOf<typeof noticeOutcomeRecord>;
const noticeOutcomeRecord = defineRecord('outcome of a notice', {
  kind: text,
  state: oneOf('sending', 'unreached', 'reached'),
  time,
  /** The messages that the notices are about. None if that is unknown, or if there are too many. */
  conversationId: since(2, text, ''),
  seqs: since(2, listOf(number), []),
});

export const noticeTables = {
  notice: defineTable({
    key: keyIn.user<[subject: string]>('nt'),
    record: noticeRecord,
    export: false,
  }),
  /** Written whenever the list changes, for checks and for the event streams. */
  head: defineTable({
    key: keyIn.user('ntn'),
    record: defineRecord('head of notices', {}),
    changeEvent: 'notices',
    export: false,
  }),
  /** The person may have notices to be sent by the method in the key. */
  pointer: defineTable({
    key: keyIn.service<[accountId: string, method: NoticeMethod]>('nt'),
    record: defineRecord('pointer to notices', {}),
  }),
  outcome: defineTable({ key: keyIn.service<[subject: string]>('nto'), record: noticeOutcomeRecord }),
};
