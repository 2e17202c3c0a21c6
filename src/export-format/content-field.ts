import { z } from 'zod';
import { areValidButtons } from '../chat/message-log/buttons.js';
import type { StoredContent } from '../chat/tables/stored-content.js';
import { maxCallMembers } from '../model/calls.js';
import { pollLimits, type Button } from '../model/content/content.js';
import { count, text, time } from './line-fields.js';

export const optionId = count.min(1).max(2 ** 31);

const buttonField = z.strictObject({
  id: z.string(),
  label: z.string(),
  value: z.string().exactOptional(),
  style: z.enum(['primary', 'danger']).exactOptional(),
  url: z.string().exactOptional(),
  row_id: z.string().exactOptional(),
  /** Since version 7. */
  confirm: z.strictObject({ title: z.string(), text: z.string() }).exactOptional(),
});

function storedButton({ row_id: rowId, ...button }: z.infer<typeof buttonField>): Button {
  return { ...button, ...(rowId !== undefined && { rowId }) };
}

/** The poll, the call, the buttons or the urgency of a message. Since version 6. */
export const contentField = z.union([
  z
    .strictObject({
      type: z.literal('poll'),
      question: text,
      options: z
        .array(z.strictObject({ id: optionId, text }))
        .min(pollLimits.minOptions)
        .max(pollLimits.maxOptions),
      single: z.boolean(),
      closed: z.boolean(),
      last_id: optionId,
    })
    .refine(({ options, last_id: lastId }) =>
      options.every(({ id }, at) => id <= lastId && options.findIndex((other) => other.id === id) === at),
    ),
  z.strictObject({
    type: z.literal('call'),
    video: z.boolean(),
    outcome: z.enum(['completed', 'missed', 'declined']).optional(),
    seconds: count.max(2 ** 31).optional(),
    /** Since version 7. */
    participants: z.array(count).min(1).max(maxCallMembers).optional(),
  }),
  z.strictObject({
    type: z.literal('urgent'),
    mode: z.enum(['any', 'each']),
    state: z.enum(['open', 'acknowledged', 'resolved', 'cancelled', 'expired']),
    addressed: count.max(2 ** 31),
    acknowledged: count.max(2 ** 31),
    ended_by: count.optional(),
    end_time: time.optional(),
    /** These two since version 7. */
    acknowledged_by: count.optional(),
    acknowledge_time: time.optional(),
    steps_begun: count.max(2 ** 31),
    version: count.max(2 ** 31),
  }),
  z.strictObject({
    type: z.literal('buttons'),
    buttons: z
      .array(buttonField)
      .min(1)
      .refine((buttons) => areValidButtons(buttons.map(storedButton))),
  }),
]);

export type ContentField = z.infer<typeof contentField>;

export function describeContent(content: StoredContent): ContentField {
  if (content.type === 'call') {
    const { people, ...call } = content;
    return { ...call, ...(people && { participants: [...people] }) };
  }
  if (content.type === 'buttons')
    return {
      type: 'buttons',
      buttons: content.buttons.map(({ rowId, ...button }) => ({
        ...button,
        ...(rowId !== undefined && { row_id: rowId }),
      })),
    };
  if (content.type === 'urgent') {
    const { type, mode, state, endedBy, endTime, acknowledgedBy, acknowledgeTime, version } = content;
    // An import ends no snooze, so it must not show the message as taken care of.
    const isSnoozed = content.snoozed === true;
    return {
      type,
      mode,
      state: isSnoozed ? 'open' : state,
      addressed: content.addressedCount,
      acknowledged: content.acknowledgedCount,
      ...(endedBy !== undefined && !isSnoozed && { ended_by: endedBy }),
      ...(endTime !== undefined && !isSnoozed && { end_time: new Date(endTime).toISOString() }),
      ...(acknowledgedBy !== undefined && { acknowledged_by: acknowledgedBy }),
      ...(acknowledgeTime !== undefined && { acknowledge_time: new Date(acknowledgeTime).toISOString() }),
      steps_begun: content.stepsBegun,
      version,
    };
  }
  const { lastId, ...poll } = content;
  return { ...poll, options: [...poll.options], last_id: lastId };
}

export function storedContent(field: ContentField): StoredContent {
  if (field.type === 'poll') {
    const { last_id: lastId, ...poll } = field;
    return { ...poll, lastId };
  }
  if (field.type === 'buttons') return { type: 'buttons', buttons: field.buttons.map(storedButton) };
  if (field.type === 'urgent') {
    return {
      type: 'urgent',
      mode: field.mode,
      // An import notifies nobody.
      state: field.state === 'open' ? 'expired' : field.state,
      addressedCount: field.addressed,
      acknowledgedCount: field.acknowledged,
      ...(field.ended_by !== undefined && { endedBy: field.ended_by }),
      ...(field.end_time !== undefined && { endTime: Date.parse(field.end_time) }),
      ...(field.acknowledged_by !== undefined && { acknowledgedBy: field.acknowledged_by }),
      ...(field.acknowledge_time !== undefined && { acknowledgeTime: Date.parse(field.acknowledge_time) }),
      stepsBegun: field.steps_begun,
      version: field.version,
    };
  }
  const { type, video, outcome, seconds, participants: people } = field;
  return {
    type,
    video,
    ...(outcome && { outcome }),
    ...(seconds !== undefined && { seconds }),
    ...(people && { people }),
  };
}
