import { z } from 'zod';
import type { StoredContent } from '../../../chat/records/stored-content.js';
import { pollLimits } from '../../../model/content/content.js';
import { count, text } from './line-fields.js';

export const optionId = count.min(1).max(2 ** 31);

/** The poll or the call of a message. Since version 6. */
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
  }),
]);

export type ContentField = z.infer<typeof contentField>;

export function describeContent(content: StoredContent): ContentField {
  if (content.type === 'call') return content;
  const { lastId, ...poll } = content;
  return { ...poll, options: [...poll.options], last_id: lastId };
}

export function storedContent(field: ContentField): StoredContent {
  if (field.type === 'poll') {
    const { last_id: lastId, ...poll } = field;
    return { ...poll, lastId };
  }
  const { type, video, outcome, seconds } = field;
  return { type, video, ...(outcome && { outcome }), ...(seconds !== undefined && { seconds }) };
}
