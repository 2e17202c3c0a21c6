import { keyIn } from '../../../../chat/tables/partitions.js';
import { defineRecord, kinds, optionalSince, type RecordOf } from '../../../../chat/tables/record.js';
import { defineTable } from '../../../../chat/tables/table.js';

const { text, number, time, flag, listOf } = kinds;

/** For each of the weekly hours: the days as bits from Monday on, and the minutes of start and end after midnight. */
export type HoursRecord = readonly (readonly number[])[];
const hours = listOf(listOf(number));

/** When the person wants to be told of nothing, and what comes through. There is one for each account. */
export type QuietRecord = RecordOf<typeof quietRecord>;
const quietRecord = defineRecord('record of quiet hours', {
  /** IANA name; '': there have never been weekly hours. */
  timeZone: text,
  hours,
  /** The person has asked for quiet during this time; 0: never. */
  askedFrom: time,
  askedUntil: time,
  /** The person has ended the quiet hours of this time; 0: never. */
  endedFrom: time,
  endedUntil: time,
  /** Account ids. */
  people: listOf(text),
  words: listOf(text),
  mentions: flag,
  /** Conversations with own hours, as parallel lists. */
  conversationIds: listOf(text),
  conversationHours: listOf(hours),
  /** Urgent messages come through. */
  urgent: optionalSince(2, (value): value is boolean | undefined => value === undefined || flag(value)),
  /** False: the person has opted out of escalations, which otherwise come through. Needs schema 9. */
  escalations: optionalSince(3, (value): value is false => value === false),
});

export const quietTables = {
  quiet: defineTable({
    key: keyIn.user('q'),
    record: quietRecord,
    changeEvent: 'quietHours',
  }),
};

export const neverQuiet: QuietRecord = {
  timeZone: '',
  hours: [],
  askedFrom: 0,
  askedUntil: 0,
  endedFrom: 0,
  endedUntil: 0,
  people: [],
  words: [],
  mentions: false,
  conversationIds: [],
  conversationHours: [],
};
