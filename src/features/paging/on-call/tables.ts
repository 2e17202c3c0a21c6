import { isoTime } from '../../../chat/context/iso-time.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { isRoster } from '../../../chat/tables/schedule-tables.js';
import { defineTable } from '../../../chat/tables/table.js';
import type { NoticeKind } from '../../../model/notice.js';

const { text, number, time, listOf, maybe } = kinds;

/** The people whom a change has put on or taken off call, and the first instant that differs for each. */
const untoldChangeRecord = defineRecord('change of shifts', {
  accountIds: listOf(text),
  startTimes: listOf(time),
});

/** The schedules and their overrides are in the core (schedule-tables.ts), because a send reads them. */
export const onCallTables = {
  /** Written with every change of a schedule, for the event streams. */
  head: defineTable({
    key: keyIn.service('ocn'),
    record: defineRecord('head of schedules', {}),
    changeEvent: { list: 'schedules', everybody: true, concerns: ({ guest }) => !guest },
  }),
  /** A notice that must be withdrawn later. `eventId` is empty until the person has it. */
  openNotice: defineTable({
    key: keyIn.service<[name: string, kind: NoticeKind, accountId: string, personId: string]>('ocw'),
    record: defineRecord('notice about a schedule', { eventId: text }),
  }),
  /** Committed with a change of shifts, and deleted once its people have their notices. */
  untoldChange: defineTable({
    key: keyIn.service<[name: string, eventId: string]>('ocu'),
    record: untoldChangeRecord,
  }),
  /** The roster that was last seen, which the history gets when an account or a team changes. Null if it didn't fit. */
  seenRoster: defineTable({
    key: keyIn.service<[name: string]>('ocs'),
    record: defineRecord('roster of a schedule', { roster: maybe(isRoster) }),
  }),
  shiftReminder: defineTable({
    key: keyIn.user('ocr'),
    record: defineRecord('shift reminder', { leadMinutes: number }),
    accountExport: {
      position: 230,
      lines: ({ record }) => [{ type: 'shift_reminder', lead_minutes: record.leadMinutes }],
    },
  }),
  /** `schedule` is empty for the person's own shifts. Only the hash of the URL's secret is stored. */
  feed: defineTable({
    key: keyIn.user<[schedule: string]>('ocf'),
    record: defineRecord('calendar feed', { hash: text, createTime: time }),
    export: false,
    accountExport: {
      position: 231,
      lines: ({ parts: [, schedule], record }) => [
        { type: 'calendar_feed', schedule, create_time: isoTime(record.createTime) },
      ],
    },
  }),
};
