import { z } from 'zod';
import { maxEdits } from '../chat/commits/messages/log-commit-builder.js';
import { maxEmojis } from '../chat/commits/messages/reaction-change.js';
import { isVoteKey } from '../chat/message-log/votes.js';
import { pollLimits } from '../model/content/content.js';
import { urgentLimits } from '../model/content/urgent.js';
import { parseReaction } from '../model/emoji.js';
import { contentField, optionId } from './content-field.js';
import { filesOfMessage } from './file-line.js';
import { conversationId, count, hasFittingText, id, seq, storedText, time, username } from './line-fields.js';

const emoji = z.string().refine((given) => parseReaction(given) === given || isVoteKey(given));
/** Each edit of a poll can replace all of its options. */
const maxKeys = maxEmojis + (maxEdits + 1) * pollLimits.maxOptions;

/** Fields that only some messages have. Since version 3. */
export const messageExtras = {
  reply_to: seq.optional(),
  /** Empty if that account was deleted. */
  forwarded_from: username.or(z.literal('')).optional(),
  edit_time: time.optional(),
  files: filesOfMessage,
  content: contentField.optional(),
};

/**
 * The lines about changes to messages, by `type`. Most exist since version 3. `version` lines follow
 * `changed_message` and `held_message` lines.
 */
export const changeLines = [
  z.strictObject({
    type: z.literal('changed_message'),
    conversation_id: conversationId,
    seq,
    /** Marks of the message's edits (src/chat/commits/messages/edit-marks.ts). */
    edits: z.array(z.string().regex(/^[\w-]{18}$/)).max(maxEdits),
    /** Number of `version` lines that follow. */
    versions: count,
    /**
     * In the order of their first use. `count` is also the number of `reaction` lines that follow for the
     * emoji.
     */
    reactions: z.array(z.strictObject({ emoji, count: count.min(1) })).max(maxKeys),
    /** Since version 6: the ids of a poll's options in their order; empty for other content. */
    option_ids: z.array(optionId).max(pollLimits.maxOptions).optional(),
    pinned: z.strictObject({ by: count, time }).optional(),
  }),
  /** The text of a deleted message that a legal hold keeps. */
  z
    .strictObject({
      type: z.literal('held_message'),
      conversation_id: conversationId,
      seq,
      text: storedText,
      time,
      /** Number of `version` lines that follow. */
      versions: count,
      /** Its files. Missing if it had none. */
      file_ids: z.array(id).min(1).optional(),
    })
    .check(hasFittingText),
  z
    .strictObject({
      type: z.literal('version'),
      conversation_id: conversationId,
      seq,
      text: storedText,
      time,
    })
    .check(hasFittingText),
  z.strictObject({
    type: z.literal('reaction'),
    conversation_id: conversationId,
    seq,
    emoji,
    /** Increases with each reaction to the message. */
    order: seq,
    account_id: id,
    /** The number by which the conversation's messages refer to the account. */
    number: count,
  }),
  /** Since version 6: the people whom a step of an urgent message has addressed. Step 0 is the send. */
  z.strictObject({
    type: z.literal('recipients'),
    conversation_id: conversationId,
    seq,
    step: count.max(urgentLimits.maxSteps),
    numbers: z.array(count).max(urgentLimits.maxRecipients),
  }),
  /** Since version 6. */
  z.strictObject({
    type: z.literal('acknowledgement'),
    conversation_id: conversationId,
    seq,
    number: count,
    time,
  }),
] as const;
