import { mailAddress } from '../../../features/notifications/email/mail-address.js';
import { z } from 'zod';
import { cleanDisplayName, cleanStatus } from '../../../chat/people/profile-text.js';
import { isTeamReservation } from '../../../chat/people/team-reservation.js';
import { isImported } from '../../../chat/tables/imported-id.js';
import { isExtendedId } from '../../../features/scheduled-messages/scheduled-id.js';
import { isBot } from '../../../model/bots.js';
import { blockLines, blocks } from './block-line.js';
import { botField, botNeedsVersion6, botNeedsVersion7 } from './bot-field.js';
import { breakGlassField } from './break-glass-field.js';
import { changeLines, messageExtras } from './change-line.js';
import { drillLines, isDrillLine } from './drill-line.js';
import { emojiLine } from './emoji-line.js';
import { factorsField } from './factors-field.js';
import { fileLines } from './file-line.js';
import { foldersField } from './folders-field.js';
import { groupLines } from './group-line.js';
import { importedPersonLine } from './imported-person-line.js';
import { keywordsField } from './keywords-field.js';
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
import { personalLines } from './personal-line.js';
import { quietField } from './quiet-field.js';
import { scheduledLine } from './scheduled-line.js';
import { serviceLine } from './service-line.js';
import { stickerLines } from './sticker-line.js';
import { suspensionField } from './suspension-field.js';
import { teamField } from './team-field.js';
import { hasThreads, threadLines } from './thread-line.js';

export const formatName = 'holdfast-export';
/**
 * The newest version of the format that this program reads. It writes the oldest version that can represent
 * the data.
 */
export const formatVersion = 7;
export const formatVersions = [1, 2, 3, 4, 5, 6, formatVersion] as const;
export type FormatVersion = (typeof formatVersions)[number];

export function latest(...versions: readonly FormatVersion[]): FormatVersion {
  return Math.max(1, ...versions) as FormatVersion;
}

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
  /** Since version 6. */
  layout: z.enum(['bubbles', 'team']).optional(),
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
  /** Since version 3: where the person gets mail. `secret`: part of the links that stop it. */
  mail: z
    .strictObject({
      address: z.string().refine((text) => mailAddress(text) === text),
      with_text: z.boolean(),
      language: z.enum(['en', 'de']),
      secret: id,
    })
    .optional(),
  /** Since version 3. */
  quiet: quietField.optional(),
  keywords: keywordsField.optional(),
  second_factor: factorsField.optional(),
  /** Since version 4. */
  bot: botField.optional(),
  /** Since version 6. */
  suspension: suspensionField.optional(),
  break_glass: breakGlassField.optional(),
  team: teamField.optional(),
  folders: foldersField.optional(),
  /** Since version 3: who the person is at providers of sign-ins. */
  sign_ins: z
    .array(z.strictObject({ provider: text, issuer: text, subject: text, label: text, create_time: time }))
    .min(1)
    .optional(),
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
  ...personalLines,
  scheduledLine,
  ...stickerLines,
  emojiLine,
  ...fileLines,
  importedPersonLine,
  ...drillLines,
  serviceLine,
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
/** Lines that only groups have. */
export type GroupLine = z.infer<(typeof groupLines)[number]>;
export type LineOf<Type extends CoreLine['type']> = Extract<CoreLine, { type: Type }>;
/** Changes to messages since they were sent. */
export type ChangeLine = z.infer<(typeof changeLines)[number]>;
/** Lines that follow an `account` line. */
export type AccountPart = LineOf<
  | 'entry'
  | 'hidden'
  | 'group_entry'
  | 'thread_positions'
  | 'blocked'
  | 'personal'
  | 'draft'
  | 'scheduled'
  | 'stickers'
  | 'sticker'
>;
/** Lines that follow the first line of a conversation or group. */
export type ConversationPart = Exclude<Extract<CoreLine, { conversation_id: string }>, AccountPart>;
export type Counts = z.infer<typeof counts>;
export type Trailer = LineOf<'trailer'>;

function typesOf(
  schemas: readonly { readonly shape: { readonly type: { readonly value: string } } }[],
): ReadonlySet<string> {
  return new Set(schemas.map(({ shape }) => shape.type.value));
}

const coreTypes = typesOf([accountLine, ...otherCoreLines]);
const blockTypes = typesOf(blockLines);
const groupTypes = typesOf(groupLines);
const changeTypes = typesOf(changeLines);

export function isCoreLine(line: Line): line is CoreLine {
  return coreTypes.has(line.type);
}

export function hasType<Type extends CoreLine['type']>(line: Line, type: Type): line is LineOf<Type> {
  return line.type === type;
}

export function isChangeLine(line: Line): line is ChangeLine {
  return changeTypes.has(line.type);
}

export function isGroupLine(line: CoreLine): line is GroupLine {
  return groupTypes.has(line.type);
}

/** The oldest version of the format that has this line. */
export function versionOfCoreLine(line: CoreLine): FormatVersion {
  if (line.type === 'account' && botNeedsVersion7(line.bot)) return 7;
  if ((line.type === 'drill' || line.type === 'drill_schedule') && line.email) return 7;
  if (line.type === 'emoji' || isDrillLine(line)) return 6;
  if (line.type === 'account' && (line.quiet?.urgent ?? botNeedsVersion6(line.bot))) return 6;
  if (line.type === 'account' && line.layout) return 6;
  if (line.type === 'account' && line.keywords) return 6;
  if (line.type === 'account' && isTeamReservation(line)) return 6;
  if ((line.type === 'account' && line.team) || (line.type === 'group_message' && line.teams)) return 6;
  if (line.type === 'account' && line.folders) return 6;
  if (line.type === 'account' && line.break_glass) return 6;
  if (line.type === 'account' && line.suspension) return 6;
  if (line.type === 'group' && (line.preview ?? line.read_only ?? line.escalation)) return 6;
  if (line.type === 'recipients' || line.type === 'acknowledgement') return 6;
  if ('unread_from' in line && line.unread_from !== undefined) return 6;
  if (('client_message_id' in line && 'content' in line) || 'option_ids' in line) return 6;
  if (
    line.type === 'stickers' ||
    line.type === 'sticker' ||
    (line.type === 'file' && (line.kind ?? line.reach))
  )
    return 6;
  if ('files' in line && line.files?.some(({ kind }) => kind)) return 6;
  if (line.type === 'service' && line.setup) return 6;
  if (line.type === 'scheduled' && isExtendedId(line.id)) return 6;
  if (line.type === 'scheduled' || ('section' in line && line.section)) return 5;
  if (hasThreads(line)) return 4;
  if (line.type === 'imported_person') return 4;
  if ('client_message_id' in line && isImported({ clientMessageId: line.client_message_id })) return 4;
  if (line.type === 'account') {
    if (line.bot || isBot(line.username)) return 4;
    const { display_name: name, status, picture, hides, state, silenced, guest, mail, quiet } = line;
    const added = name ?? status ?? picture ?? hides ?? state ?? silenced ?? guest ?? mail ?? quiet;
    return (added ?? line.second_factor ?? line.sign_ins) === undefined ? 1 : 3;
  }
  if (line.type === 'service') return 3;
  if (line.type === 'group' && (line.retention_days ?? line.picture ?? line.deleted)) return 3;
  if (line.type === 'personal' || line.type === 'draft') return 3;
  if (line.type === 'file' || line.type === 'content') return 3;
  if ('marked_unread' in line && line.marked_unread !== undefined) return 3;
  if (line.type === 'group' && (line.readers_from ?? line.all_readers_from) !== undefined) return 3;
  if (line.type === 'member' && line.read_before) return 3;
  if (isChangeLine(line) || hasExtras(line)) return 3;
  if (blockTypes.has(line.type) || (line.type === 'head' && line.blocks)) return 3;
  return isGroupLine(line) || (line.type === 'entry' && line.notifications) ? 2 : 1;
}

function hasExtras(line: CoreLine): boolean {
  return Object.keys(messageExtras).some((field) => field in line);
}

/** Maximum length of a line in bytes. Valid lines are much shorter. */
export const lineBytes = 262_144;
