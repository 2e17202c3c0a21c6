import { z } from 'zod';
import { cleanDisplayName, cleanJobTitle, cleanStatus } from '../chat/people/profile-text.js';
import { isTimeZone } from '../platform/time/time-zone.js';
import { blockLines, blocks } from './block-line.js';
import { changeLines, messageExtras } from './change-line.js';
import { fileLines } from './file-line.js';
import { groupLines } from './group-line.js';
import {
  clientMessageId,
  conversationId,
  count,
  id,
  notifications,
  section,
  seq,
  seqs,
  text,
  time,
  username,
} from './line-fields.js';
import { replyFields, threadLines } from './thread-line.js';

export const formatName = 'holdfast-export';
/** The newest version of the format. Each version needs the schema with the same number. */
export const formatVersion = 9;
/** The version that the previous release imports. */
export const previousFormatVersion = 8;
const formatVersions = [1, 2, 3, 4, 5, 6, 7, previousFormatVersion, formatVersion] as const;
export type FormatVersion = (typeof formatVersions)[number];

const counts = z.strictObject({
  accounts: count,
  entries: count,
  hidden: count,
  conversations: count,
  messages: count,
  deletions: count,
});

/** Maximum cost of a password hash: Argon2's memory in KiB, passes and lanes. */
const mostCost: Partial<Record<string, number>> = { m: 262_144, t: 16, p: 16 };

/** A more expensive hash would keep its node from checking other passwords whenever somebody tries to log in. */
function isAffordable(passwordHash: string): boolean {
  const parameters = passwordHash.matchAll(/[$,]([mtp])=(\d+)/g);
  return [...parameters].every(([, name = '', value]) => Number(value) <= (mostCost[name] ?? 0));
}

/** Accepts texts that `clean` does not change, except empty ones. */
function cleanText(clean: (given: string) => string) {
  return z.string().refine((given) => {
    try {
      return given !== '' && clean(given) === given;
    } catch {
      return false;
    }
  });
}

/** Without the declared fields. */
export const accountLine = z.strictObject({
  type: z.literal('account'),
  id,
  username,
  create_time: time,
  password_hash: z.string().max(1_024).refine(isAffordable),
  /** The account's deletion has begun, and must be completed after the import. */
  deleting: z.boolean(),
  /** Since version 3. Missing if there is none. */
  display_name: cleanText(cleanDisplayName).optional(),
  status: cleanText(cleanStatus).optional(),
  /** Since version 3: id of a file. */
  picture: id.optional(),
  hides: z
    .array(z.enum(['presence', 'typing', 'reading']))
    .min(1)
    .optional(),
  /**
   * Since version 3. Missing: active. `reserved`: the account was deleted, but its name can't be used for a
   * new one.
   */
  state: z.enum(['disabled', 'reserved']).optional(),
  silenced: z.literal(true).optional(),
  guest: z.literal(true).optional(),
  /** Since version 7. */
  title: cleanText(cleanJobTitle).optional(),
  /** Since version 7. Empty: the person has hidden it. */
  time_zone: z
    .string()
    .refine((name) => name === '' || isTimeZone(name))
    .optional(),
  status_expire_time: time.optional(),
});

export const otherCoreLines = [
  z.strictObject({
    type: z.literal('header'),
    format: z.literal(formatName),
    version: z.literal(formatVersions),
    export_time: time,
  }),
  z.strictObject({
    type: z.literal('entry'),
    account_id: id,
    conversation_id: id,
    read_seq: count,
    read_others: count,
    hidden_unread: count,
    /** Since version 2. Missing: the defaults. */
    notifications: notifications.optional(),
    /**
     * Since version 3. Missing if the conversation is not marked as unread. Otherwise the number of messages
     * that the account had sent at that time.
     */
    marked_unread: count.optional(),
    unread_from: count.optional(),
    /** Since version 7: answers up to this number are read in all threads. */
    answers_read: seq.optional(),
    section: section.optional(),
  }),
  z.strictObject({
    type: z.literal('hidden'),
    account_id: id,
    conversation_id: conversationId,
    seqs: seqs.min(1),
    /** Those of them that the account has sent itself. */
    own: seqs,
  }),
  z.strictObject({ type: z.literal('conversation'), id, member_ids: z.array(id).min(1).max(2) }),
  z.strictObject({
    type: z.literal('message'),
    conversation_id: id,
    seq,
    sender_id: id,
    create_time: time,
    client_message_id: clientMessageId,
    /** null if the message was deleted for everyone. Empty if it has only files. */
    text: text.or(z.literal('')).nullable(),
    ...messageExtras,
    ...replyFields,
  }),
  z.strictObject({ type: z.literal('deleted'), conversation_id: id, seqs: seqs.min(1) }),
  z.strictObject({ type: z.literal('deletion'), conversation_id: conversationId, number: seq, seqs }),
  z.strictObject({
    type: z.literal('head'),
    conversation_id: id,
    head_seq: count,
    counts: z.array(count),
    last_time: time,
    deletions: count,
    closed: z.boolean(),
    members: z.array(z.strictObject({ username: username.or(z.literal('')), deleted: z.boolean() })),
    /** Since version 3. Missing if neither has ever blocked the other. */
    blocks: blocks.optional(),
  }),
  z.strictObject({ type: z.literal('ended'), account_ids: z.array(id).min(1).max(2) }),
  ...groupLines,
  ...threadLines,
  ...changeLines,
  ...blockLines,
  ...fileLines,
  z.strictObject({
    type: z.literal('trailer'),
    lines: count,
    counts,
    sha256: z.string().regex(/^[0-9a-f]{64}$/),
  }),
] as const;

/** Any line of an export. */
export type Line = { readonly type: string; readonly [field: string]: unknown };
/** A line that belongs to no declared part (export-part.ts). */
export type CoreLine = z.infer<typeof accountLine | (typeof otherCoreLines)[number]>;
export type LineOf<Type extends CoreLine['type']> = Extract<CoreLine, { type: Type }>;
/** Changes to messages since they were sent. */
export type ChangeLine = z.infer<(typeof changeLines)[number]>;
/** Lines about an account's conversations, which follow its `account` line. */
export type EntryLine = LineOf<(typeof entryTypes)[number]>;
/** Lines that follow the first line of a conversation or group. */
export type ConversationPart = Exclude<Extract<CoreLine, { conversation_id: string }>, EntryLine>;
export type Counts = z.infer<typeof counts>;
export type Trailer = LineOf<'trailer'>;

function typesOf(
  schemas: readonly { readonly shape: { readonly type: { readonly value: string } } }[],
): ReadonlySet<string> {
  return new Set(schemas.map(({ shape }) => shape.type.value));
}

const entryTypes = ['entry', 'hidden', 'group_entry', 'thread_positions'] as const;
const coreTypes = typesOf([accountLine, ...otherCoreLines]);
const changeTypes = typesOf(changeLines);

export function isCoreLine(line: Line): line is CoreLine {
  return coreTypes.has(line.type);
}

export function hasType<Type extends CoreLine['type']>(line: Line, type: Type): line is LineOf<Type> {
  return line.type === type;
}

export function isEntryLine(line: Line): line is EntryLine {
  return entryTypes.some((type) => type === line.type);
}

export function isChangeLine(line: Line): line is ChangeLine {
  return changeTypes.has(line.type);
}

/** Maximum length of a line in bytes. Valid lines are much shorter. */
export const lineBytes = 262_144;
