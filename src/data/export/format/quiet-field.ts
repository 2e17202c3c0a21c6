import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { isTimeZone } from '../../../features/notifications/quiet-hours/local-time.js';
import { quietTables } from '../../../features/notifications/quiet-hours/quiet-tables.js';
import {
  maxHeardWord,
  maxHeardPeople,
  maxHeardWords,
  maxOwnHours,
  maxQuietTimes,
} from '../../../model/limits.js';
import type { Entry } from '../../../storage/kv/store.js';
import type { NewEntry } from '../../store-io/idempotent-writer.js';
import { conversationId, count, id, time } from './line-fields.js';

const minutes = count.max(1_439);
/** The days as bits from Monday on, and the minutes of start and end after midnight. */
const hours = z.array(z.tuple([count.min(1).max(127), minutes, minutes])).max(maxQuietTimes);
const period = z.strictObject({ from: time, until: time });

/** An account's quiet hours. */
export const quietField = z.strictObject({
  time_zone: z.string().refine((name) => name === '' || isTimeZone(name)),
  hours,
  /** The last time for which the person has asked for quiet, or has ended the quiet hours. Missing: never. */
  asked: period.optional(),
  ended: period.optional(),
  people: z.array(id).max(maxHeardPeople),
  words: z
    .array(
      z
        .string()
        .min(1)
        .max(2 * maxHeardWord),
    )
    .max(maxHeardWords),
  mentions: z.boolean(),
  urgent: z.literal(true).optional(),
  conversations: z.array(z.strictObject({ id: conversationId, hours })).max(maxOwnHours),
});

export type QuietField = z.infer<typeof quietField>;

export function exportQuiet({ value }: Entry): QuietField {
  const record = quietTables.quiet.decode(value);
  const { timeZone, askedFrom, askedUntil, endedFrom, endedUntil, people, words, mentions } = record;
  const periodOf = (from: number, until: number) => ({ from: isoTime(from), until: isoTime(until) });
  return {
    ...{ time_zone: timeZone, hours: hoursOf(record.hours) },
    ...(askedUntil > 0 && { asked: periodOf(askedFrom, askedUntil) }),
    ...(endedUntil > 0 && { ended: periodOf(endedFrom, endedUntil) }),
    ...{ people: [...people], words: [...words], mentions },
    ...(record.urgent === true && { urgent: true as const }),
    conversations: record.conversationIds.map((one, i) => {
      return { id: one, hours: hoursOf(record.conversationHours[i] ?? []) };
    }),
  };
}

export function quietRow(accountId: string, field: QuietField): NewEntry {
  const { time_zone: timeZone, asked, ended, people, words, mentions, conversations } = field;
  const value = quietTables.quiet.encode({
    ...{ timeZone, hours: field.hours, people, words, mentions, urgent: field.urgent },
    ...{ askedFrom: timeOf(asked?.from), askedUntil: timeOf(asked?.until) },
    ...{ endedFrom: timeOf(ended?.from), endedUntil: timeOf(ended?.until) },
    conversationIds: conversations.map((one) => one.id),
    conversationHours: conversations.map((one) => one.hours),
  });
  return { key: quietTables.quiet.key(accountId), value };
}

function hoursOf(stored: readonly (readonly number[])[]): QuietField['hours'] {
  return stored.map(([days = 0, start = 0, end = 0]) => [days, start, end]);
}

function timeOf(text: string | undefined): number {
  return text === undefined ? 0 : Date.parse(text);
}
