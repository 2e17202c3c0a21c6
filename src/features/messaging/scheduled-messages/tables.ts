import { isoTime } from '../../../chat/context/iso-time.js';
import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, number, time, flag, maybe, oneOf } = kinds;

export type TimerKey = [time: Time, accountId: string, id: string, ticket: string];

export type ScheduledRecord = RecordOf<typeof scheduledRecord>;
const scheduledRecord = defineRecord('scheduled message', {
  conversationId: text,
  /** Account id of the other person, if the conversation may have no message yet; otherwise ''. */
  peerId: text,
  text,
  sendTime: time,
  replyTo: number,
  threadSeq: number,
  alsoToGroup: flag,
  title: text,
  /** 'sending': a node may have sent it, so it does not change any more. */
  state: oneOf('waiting', 'sending', 'refused'),
  /** The reason for the state 'refused'; otherwise ''. */
  refusal: text,
  /** The last message of the conversation before the first attempt (G3); null: there was no attempt. */
  knownSeq: maybe(number),
  /** New for each change by the user. It tells the record's own timer from outdated ones. */
  ticket: text,
});

export const scheduledTables = {
  message: defineTable({
    key: keyIn.user<[id: string]>('o'),
    record: scheduledRecord,
    accountExport: {
      position: 90,
      ownOnly: true,
      lines: ({ record: { conversationId, text, sendTime } }) => [
        { type: 'scheduled', conversation_id: conversationId, text, send_time: isoTime(sendTime) },
      ],
    },
  }),
  /** Written with every change to the scheduled messages. It stays when there are none. */
  head: defineTable({
    key: keyIn.user('on'),
    record: defineRecord('count of scheduled messages', { count: number }),
    changeEvent: 'scheduled',
    export: 'derived',
  }),
  timer: defineTable({
    key: keyIn.service<TimerKey>('e'),
    record: defineRecord('timer of a scheduled message', {}),
  }),
  /** Exists from a rewind until the messages are held that came due before the service started again. */
  reopening: defineTable({
    key: keyIn.store('reopening'),
    record: defineRecord('reopening after a rewind', {}),
  }),
};

export function timerOf(
  accountId: string,
  id: string,
  record: Pick<ScheduledRecord, 'sendTime' | 'ticket'>,
): TimerKey {
  return [record.sendTime, accountId, id, record.ticket];
}
