import { z } from 'zod';
import { isoTime } from '../../../chat/context/iso-time.js';
import { accountField } from '../../../export-format/export-part.js';
import { isTimeZone } from '../../../platform/time/time-zone.js';
import { quietTables } from './quiet-hours/quiet-tables.js';
import {
  maxHeardWord,
  maxHeardPeople,
  maxHeardWords,
  maxOwnHours,
  maxQuietTimes,
} from '../../../model/limits.js';
import { conversationId, count, id, time } from '../../../export-format/line-fields.js';
import { mailAddress } from './email/mail-address.js';
import { mailTables } from './email/mail-tables.js';

const minutes = count.max(1_439);
/** The days as bits from Monday on, and the minutes of start and end after midnight. */
const hours = z.array(z.tuple([count.min(1).max(127), minutes, minutes])).max(maxQuietTimes);
const period = z.strictObject({ from: time, until: time });

const quietSchema = z.strictObject({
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
  escalations: z.literal(false).optional(),
  conversations: z.array(z.strictObject({ id: conversationId, hours })).max(maxOwnHours),
});

export const quietField = accountField({
  name: 'quiet',
  position: 20,
  needsNewestVersion: ({ escalations }) => escalations === false,
  schema: quietSchema,
  tables: [quietTables.quiet],
  toField(rows) {
    const record = rows.one(quietTables.quiet);
    if (!record) return undefined;
    const { timeZone, askedFrom, askedUntil, endedFrom, endedUntil, people, words, mentions } = record;
    return {
      time_zone: timeZone,
      hours: hoursOf(record.hours),
      ...(askedUntil > 0 && { asked: { from: isoTime(askedFrom), until: isoTime(askedUntil) } }),
      ...(endedUntil > 0 && { ended: { from: isoTime(endedFrom), until: isoTime(endedUntil) } }),
      people: [...people],
      words: [...words],
      mentions,
      ...(record.urgent === true && { urgent: true as const }),
      ...(record.escalations === false && { escalations: false as const }),
      conversations: record.conversationIds.map((id, i) => ({
        id,
        hours: hoursOf(record.conversationHours[i] ?? []),
      })),
    };
  },
  toRows: ({ time_zone: timeZone, asked, ended, conversations, ...others }, { id }) => [
    quietTables.quiet.at(id).with({
      ...others,
      timeZone,
      askedFrom: timeOf(asked?.from),
      askedUntil: timeOf(asked?.until),
      endedFrom: timeOf(ended?.from),
      endedUntil: timeOf(ended?.until),
      conversationIds: conversations.map((one) => one.id),
      conversationHours: conversations.map((one) => one.hours),
    }),
  ],
});

export const mailField = accountField({
  name: 'mail',
  position: 10,
  schema: z.strictObject({
    address: z.string().refine((text) => mailAddress(text) === text),
    with_text: z.boolean(),
    language: z.enum(['en', 'de']),
    /** Part of the links that stop the mail. */
    secret: id,
    unproven: z.literal(true).optional(),
  }),
  tables: [mailTables.box],
  toField(rows) {
    const box = rows.one(mailTables.box);
    if (!box || box.address === '') return undefined;
    return {
      address: box.address,
      with_text: box.withText,
      language: box.language,
      secret: box.secret,
      ...(box.isUnproven === true && { unproven: true as const }),
    };
  },
  toRows({ address, with_text: withText, language, secret, unproven }, { id }) {
    // The person counts as there, so that nothing is told of the time before the import.
    const absence = { isThere: true, awayTime: 0, toldTime: 0, failures: 0, retryTime: 0 };
    return [
      mailTables.box.at(id).with({ address, withText, language, secret, ...absence, isUnproven: unproven }),
    ];
  },
});

function hoursOf(stored: readonly (readonly number[])[]): z.infer<typeof hours> {
  return stored.map(([days = 0, start = 0, end = 0]) => [days, start, end]);
}

function timeOf(text: string | undefined): number {
  return text === undefined ? 0 : Date.parse(text);
}
