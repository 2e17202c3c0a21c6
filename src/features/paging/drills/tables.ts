import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, optionalSince } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';
import { timelineEntry, type TimelinePosition } from '../../../chat/tables/timeline-records.js';
import { drillReaches, type Drill, type DrillResult, type DrillSchedule } from '../../../model/drill.js';

const { text, number, time, flag, listOf, maybe, oneOf } = kinds;

export type DrillAudience = {
  readonly everybody: boolean;
  readonly accountIds: readonly string[];
  readonly teams: readonly string[];
  /** They get an email too. */
  readonly email?: boolean | undefined;
};

/** 'listing': the rows of its people are being written. 'sending': it still rings, or is being retried. */
export type DrillRecord = Drill & DrillAudience & { readonly state: 'listing' | 'sending' | 'sent' };

export type DrillResultRecord = Omit<DrillResult, 'deliveries' | 'encryption'> & {
  readonly accountId: string;
};

/** Per channel, how many of the warnings about this expiry are dealt with. */
const expiryWarningRecord = defineRecord('expiry warning', {
  expireTime: time,
  pushed: number,
  mailed: number,
});

const audience = {
  everybody: flag,
  accountIds: listOf(text),
  teams: listOf(text),
  email: optionalSince(2, flag),
};

export const drillTables = {
  drill: defineTable({
    key: keyIn.service<[id: string]>('dr'),
    record: defineRecord<DrillRecord>('drill', {
      id: text,
      createTime: number,
      state: oneOf('listing', 'sending', 'sent'),
      ...audience,
    }),
    changeEvent: { list: 'drill', everybody: true, live: () => undefined },
  }),
  result: defineTable({
    key: keyIn.service<[id: string, accountId: string]>('drp'),
    record: defineRecord<DrillResultRecord>('drill result', {
      accountId: text,
      username: text,
      reach: oneOf(...drillReaches),
      answerTime: maybe(number),
    }),
    changeEvent: { list: 'drill', recipient: (_, accountId) => accountId, catchUp: false },
  }),
  schedule: defineTable({
    key: keyIn.service('drs'),
    record: defineRecord<Omit<DrillSchedule, 'to'> & DrillAudience>('drill schedule', {
      nextTime: number,
      intervalDays: number,
      ...audience,
    }),
  }),
  expiryWarning: defineTable({
    key: keyIn.service<[accountId: string, sessionId: string]>('drw'),
    record: expiryWarningRecord,
    backup: false,
  }),
  delivery: defineTable({
    key: keyIn.service<[drillId: string, accountId: string, ...position: TimelinePosition]>('drt'),
    record: timelineEntry,
  }),
};
