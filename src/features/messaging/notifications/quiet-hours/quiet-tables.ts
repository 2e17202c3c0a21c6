import type { Time } from '../../../../chat/context/types.js';
import { keyIn } from '../../../../chat/tables/partitions.js';
import { defineRecord, kinds, optionalSince } from '../../../../chat/tables/record.js';
import { defineTable } from '../../../../chat/tables/table.js';

const { text, number, flag, listOf } = kinds;

/** For each of the weekly hours: the days as bits from Monday on, and the minutes of start and end after midnight. */
export type HoursRecord = readonly (readonly number[])[];

/** When the person wants to be told of nothing, and what comes through. There is one for each account. */
export type QuietRecord = {
  /** IANA name; '': there have never been weekly hours. */
  readonly timeZone: string;
  readonly hours: HoursRecord;
  /** The person has asked for quiet during this time; 0: never. */
  readonly askedFrom: Time;
  readonly askedUntil: Time;
  /** The person has ended the quiet hours of this time; 0: never. */
  readonly endedFrom: Time;
  readonly endedUntil: Time;
  /** Account ids. */
  readonly people: readonly string[];
  readonly words: readonly string[];
  readonly mentions: boolean;
  /** Urgent messages come through. */
  readonly urgent?: boolean | undefined;
  /** False: the person has opted out of escalations, which otherwise come through. Needs schema 9. */
  readonly escalations?: false | undefined;
  /** Conversations with own hours, as parallel lists. */
  readonly conversationIds: readonly string[];
  readonly conversationHours: readonly HoursRecord[];
};

const hours = listOf(listOf(number));

export const quietTables = {
  quiet: defineTable({
    key: keyIn.user('q'),
    record: defineRecord<QuietRecord>('record of quiet hours', {
      timeZone: text,
      hours,
      askedFrom: number,
      askedUntil: number,
      endedFrom: number,
      endedUntil: number,
      people: listOf(text),
      words: listOf(text),
      mentions: flag,
      conversationIds: listOf(text),
      conversationHours: listOf(hours),
      urgent: optionalSince(2, (value): value is boolean | undefined => value === undefined || flag(value)),
      escalations: optionalSince(3, (value): value is false => value === false),
    }),
    changeEvent: 'quietHours',
  }),
};

export const neverQuiet: QuietRecord = {
  ...{ timeZone: '', hours: [], askedFrom: 0, askedUntil: 0, endedFrom: 0, endedUntil: 0 },
  ...{ people: [], words: [], mentions: false, conversationIds: [], conversationHours: [] },
};
