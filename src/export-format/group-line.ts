import { z } from 'zod';
import { validateTexts } from '../chat/groups/group-settings.js';
import { maxOpaqueBytes } from '../model/content/encryption.js';
import { maxMentions } from '../model/markup/mentions.js';
import { maxTeamMembers, maxTeamMentions } from '../model/teams.js';
import { messageExtras } from './change-line.js';
import {
  ascends,
  clientMessageId,
  count,
  groupId,
  hasFittingText,
  id,
  notifications,
  opaque,
  seq,
  seqs,
  storedText,
  text,
  time,
  username,
  section,
} from './line-fields.js';
import { policyField } from './policy-field.js';
import { threadFields } from './thread-line.js';

/** A member's permanent number in the group. 23 bits, as in src/chat/tables/sender-blocks.ts. */
const number = z.int().min(1).max(0x7fffff);
const numbers = z.array(number).max(1_000);
/** Message numbers as in src/chat/tables/readable-ranges.ts. */
const readable = seqs.refine(ascends);
const permission = z.enum(['all', 'moderators']);
const role = z.enum(['owner', 'moderator', 'member']);

/** The teams that a message mentions. Since version 6. */
const teamMentionsField = z
  .array(z.strictObject({ name: username, members: z.array(count).max(maxTeamMembers), skipped: count }))
  .min(1)
  .max(maxMentions)
  .refine((teams) => teams.flatMap(({ members }) => members).length <= maxTeamMentions);

function hasValidTexts(settings: Parameters<typeof validateTexts>[0]): boolean {
  try {
    validateTexts(settings);
    return true;
  } catch {
    return false;
  }
}

/** The lines for groups, by `type`. Most exist since version 2. */
export const groupLines = [
  z.strictObject({
    type: z.literal('group_entry'),
    account_id: id,
    conversation_id: groupId,
    read_seq: count,
    /** Number of the last message that the account has deleted for itself only, or 0. */
    last_hidden: count,
    /** False if the account is known to have left. */
    joined: z.boolean(),
    notifications: notifications.optional(),
    /**
     * Since version 3. Missing if the group is not marked as unread. Otherwise the number of the last message
     * at that time.
     */
    marked_unread: count.optional(),
    unread_from: count.optional(),
    /** Since version 4: answers up to this number are read in all threads. */
    answers_read: seq.optional(),
    section: section.optional(),
  }),
  z
    .strictObject({
      type: z.literal('group'),
      id: groupId,
      create_time: time,
      title: z.string(),
      topic: z.string(),
      handle: z.string(),
      join: z.enum(['open', 'invited']),
      history: z.enum(['all', 'since_joining']),
      posting: permission,
      adding: permission,
      owners: numbers,
      moderators: numbers,
      newcomers: readable,
      /** Since version 3: the first message that shows its readers. Missing if none does. */
      readers_from: seq.optional(),
      all_readers_from: seq.optional(),
      last_number: count.max(0x7fffff),
      /** Since version 3. Missing if the group has no limit of its own. */
      retention_days: count.min(1).max(3_650).optional(),
      /**
       * Since version 3: an administrator has set `retention_days`. Missing if the group's owners can change
       * it.
       */
      retention_fixed: z.literal(true).optional(),
      /** Since version 3: id of a file. Missing if there is none. */
      picture: id.optional(),
      /** Since version 4: every new message outside threads gets a title. */
      topics: z.literal(true).optional(),
      /** Since version 6: members of the service can read the group before joining. */
      preview: z.literal(true).optional(),
      /** Since version 6: an administrator has archived the group. */
      read_only: z.literal(true).optional(),
      /** Since version 7: `preview` applies although the group is archived. */
      archive_preview: z.literal(true).optional(),
      escalation: policyField.optional(),
      /** Since version 3: the group was deleted, but a legal hold keeps its data. */
      deleted: z.literal(true).optional(),
    })
    .refine(hasValidTexts)
    .refine((line) => !line.escalation?.steps.some(({ people }) => Math.max(...people) > line.last_number))
    .refine((line) => line.retention_fixed === undefined || line.retention_days !== undefined),
  /** A deleted group. Its id must not be used again. */
  z.strictObject({ type: z.literal('deleted_group'), id: groupId }),
  z.strictObject({
    type: z.literal('member'),
    conversation_id: groupId,
    number,
    account_id: id,
    username,
    role,
    state: z.enum(['in', 'left', 'removed', 'banned']),
    since: count,
    readable,
    /** Since version 3. */
    read_before: readable.optional(),
  }),
  z.strictObject({
    type: z.literal('deleted_member'),
    conversation_id: groupId,
    number,
    account_id: id,
  }),
  z.strictObject({
    type: z.literal('invitation'),
    conversation_id: groupId,
    id,
    creator: number,
    create_time: time,
    expire_time: time,
    max_uses: count,
    uses: count,
    readable,
  }),
  /** Since version 7: a member's signed statement about who belongs in an encrypted group. */
  z.strictObject({
    type: z.literal('roster_entry'),
    conversation_id: groupId,
    position: count,
    statement: opaque(maxOpaqueBytes.document),
    signature: opaque(maxOpaqueBytes.key),
  }),
  z
    .strictObject({
      type: z.literal('group_message'),
      conversation_id: groupId,
      seq,
      sender: number,
      create_time: time,
      client_message_id: clientMessageId,
      text: storedText.nullable(),
      /** Numbers of the mentioned members. 0 means everybody. */
      mentions: z.array(count).max(100 + maxTeamMentions),
      teams: teamMentionsField.optional(),
      ...messageExtras,
      /**
       * Since version 3: number of the author of the message to which this one replies, if that person is
       * notified.
       */
      answered: number.optional(),
      ...threadFields,
    })
    .check(hasFittingText),
  z
    .strictObject({
      type: z.literal('group_event'),
      conversation_id: groupId,
      seq,
      /** 0 if an administrator of the service made the change. */
      sender: count.max(0xffffff),
      create_time: time,
      event: z.enum(['created', 'joined', 'left', 'added', 'removed', 'title', 'topic', 'settings', 'role']),
      members: numbers,
      text: text.or(z.literal('')).nullable(),
    })
    .refine((line) => line.event !== 'role' || line.text === null || role.safeParse(line.text).success),
  z.strictObject({
    type: z.literal('group_head'),
    conversation_id: groupId,
    head_seq: seq,
    last_time: time,
    deletions: count,
    member_count: count,
    invitations: count,
  }),
] as const;
