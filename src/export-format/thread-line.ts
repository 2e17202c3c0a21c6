import { z } from 'zod';
import { checkedTitle } from '../chat/commits/threads/thread-title.js';
import { conversationId, count, groupId, id, seq, time } from './line-fields.js';

/** Maximum number of people per `followers` line, and of threads per `thread_positions` line. */
export const threadsTogether = 1_000;

const title = z.string().refine((given) => {
  try {
    return given !== '' && checkedTitle(given) === given;
  } catch {
    return false;
  }
});

/** Fields of a direct conversation's messages. Since version 7. */
export const replyFields = {
  /** Number of the root, if the message is an answer. */
  thread: seq.optional(),
  also_to_group: z.literal(true).optional(),
};

/** Fields of a group's messages. Since version 4. */
export const threadFields = { ...replyFields, title: title.optional() };

/** The lines about threads, by `type`. They exist since version 4, and for direct conversations since version 7. */
export const threadLines = [
  z.strictObject({
    type: z.literal('thread'),
    conversation_id: conversationId,
    seq,
    /** Orders the conversation's threads by their last activity. 0 if the thread has neither answers nor a title. */
    turn: count,
    time,
    /** False if the root's author and those whom it mentions have not been made followers yet. */
    seeded: z.boolean(),
  }),
  z.strictObject({
    type: z.literal('followers'),
    conversation_id: groupId,
    seq,
    /** The member's number, and the message after which answers can be unread. */
    followers: z
      .array(z.tuple([seq, seq]))
      .min(1)
      .max(threadsTogether),
  }),
  z.strictObject({
    type: z.literal('thread_positions'),
    account_id: id,
    conversation_id: conversationId,
    /** Number of the root, and the read position. */
    positions: z
      .array(z.tuple([seq, seq]))
      .min(1)
      .max(threadsTogether),
  }),
] as const;
