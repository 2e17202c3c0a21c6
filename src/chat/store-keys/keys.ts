import { encodeKey, keyAfter, rangeOf } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';

/**
 * The keys of all stored data. The first two parts of a key are its partition, and every commit writes to one
 * partition (docs/development/data-model.md): an account by folded username, a user by account id, a conversation by
 * id, a group's handle by its folded form, a file by id, a task by the id of its account or group, and the
 * data of the whole service.
 */
export const keys = {
  account: (folded: string): Key => encodeKey(['a', folded]),
  accounts: (): KeyRange => rangeOf(['a']),

  profile: (accountId: string): Key => encodeKey(['u', accountId, 'p']),
  entry: (accountId: string, conversationId: string): Key => encodeKey(['u', accountId, 'c', conversationId]),
  entries: (accountId: string): KeyRange => rangeOf(['u', accountId, 'c']),
  session: (accountId: string, sessionId: string): Key => encodeKey(['u', accountId, 's', sessionId]),
  sessions: (accountId: string): KeyRange => rangeOf(['u', accountId, 's']),
  devices: (accountId: string): Key => encodeKey(['u', accountId, 'sd']),
  logins: (accountId: string): Key => encodeKey(['u', accountId, 'l']),
  loginTicket: (accountId: string, hash: string): Key => encodeKey(['u', accountId, 'lt', hash]),
  loginTickets: (accountId: string): KeyRange => rangeOf(['u', accountId, 'lt']),
  /** Second factors. */
  factors: (accountId: string): Key => encodeKey(['u', accountId, 'y']),
  hidden: (accountId: string, conversationId: string, seq: number): Key =>
    encodeKey(['u', accountId, 'h', conversationId, seq]),
  hiddenAll: (accountId: string): KeyRange => rangeOf(['u', accountId, 'h']),
  groupEntry: (accountId: string, groupId: string): Key => encodeKey(['u', accountId, 'g', groupId]),
  groupEntries: (accountId: string): KeyRange => rangeOf(['u', accountId, 'g']),
  block: (accountId: string, blockedId: string): Key => encodeKey(['u', accountId, 'b', blockedId]),
  blocks: (accountId: string): KeyRange => rangeOf(['u', accountId, 'b']),
  blocking: (accountId: string): Key => encodeKey(['u', accountId, 'bn']),
  draft: (accountId: string, conversationId: string): Key => encodeKey(['u', accountId, 'd', conversationId]),
  drafts: (accountId: string): KeyRange => rangeOf(['u', accountId, 'd']),
  drafting: (accountId: string): Key => encodeKey(['u', accountId, 'dn']),
  saved: (accountId: string, conversationId: string, seq: number): Key =>
    encodeKey(['u', accountId, 'k', conversationId, seq]),
  allSaved: (accountId: string): KeyRange => rangeOf(['u', accountId, 'k']),
  saving: (accountId: string): Key => encodeKey(['u', accountId, 'kn']),
  sticker: (accountId: string, fileId: string): Key => encodeKey(['u', accountId, 'j', fileId]),
  stickers: (accountId: string): KeyRange => rangeOf(['u', accountId, 'j']),
  stickerHead: (accountId: string): Key => encodeKey(['u', accountId, 'jn']),
  preferences: (accountId: string): Key => encodeKey(['u', accountId, 'pf']),
  quiet: (accountId: string): Key => encodeKey(['u', accountId, 'q']),
  keywords: (accountId: string): Key => encodeKey(['u', accountId, 'kw']),
  ownFile: (accountId: string, fileId: string): Key => encodeKey(['u', accountId, 'f', fileId]),
  ownFiles: (accountId: string): KeyRange => rangeOf(['u', accountId, 'f']),
  fileSpace: (accountId: string): Key => encodeKey(['u', accountId, 'fn']),
  user: (accountId: string): KeyRange => rangeOf(['u', accountId]),
  users: (): KeyRange => rangeOf(['u']),

  info: (conversationId: string): Key => encodeKey(['c', conversationId, 'i']),
  head: (conversationId: string): Key => encodeKey(['c', conversationId, 'h']),
  message: (conversationId: string, seq: number): Key => encodeKey(['c', conversationId, 'm', seq]),
  messages: (conversationId: string): KeyRange => rangeOf(['c', conversationId, 'm']),
  deletion: (conversationId: string, number: number): Key => encodeKey(['c', conversationId, 'd', number]),
  deletions: (conversationId: string): KeyRange => rangeOf(['c', conversationId, 'd']),
  mergedChanges: (conversationId: string, block: number): Key =>
    encodeKey(['c', conversationId, 'dm', block]),

  annotation: (conversationId: string, seq: number): Key => encodeKey(['c', conversationId, 'e', seq]),
  annotations: (conversationId: string): KeyRange => rangeOf(['c', conversationId, 'e']),
  version: (conversationId: string, seq: number, number: number): Key =>
    encodeKey(['c', conversationId, 'f', seq, number]),
  versions: (conversationId: string, seq: number): KeyRange => rangeOf(['c', conversationId, 'f', seq]),
  /** The last text of a deleted message under a legal hold (held-messages.ts). */
  kept: (conversationId: string, seq: number): Key => encodeKey(['c', conversationId, 'y', seq]),
  allKept: (conversationId: string): KeyRange => rangeOf(['c', conversationId, 'y']),
  allVersions: (conversationId: string): KeyRange => rangeOf(['c', conversationId, 'f']),
  /** `order`: increases with each reaction to the message. */
  reaction: (conversationId: string, seq: number, emoji: string, order: number, accountId: string): Key =>
    encodeKey(['c', conversationId, 'r', seq, emoji, order, accountId]),
  reactions: (conversationId: string, seq: number): KeyRange => rangeOf(['c', conversationId, 'r', seq]),
  allReactions: (conversationId: string): KeyRange => rangeOf(['c', conversationId, 'r']),
  /** The same reaction, indexed by account. */
  reacted: (conversationId: string, accountId: string, seq: number, emoji: string): Key =>
    encodeKey(['c', conversationId, 'o', accountId, seq, emoji]),
  reactedBy: (conversationId: string, accountId: string): KeyRange =>
    rangeOf(['c', conversationId, 'o', accountId]),
  pins: (conversationId: string): Key => encodeKey(['c', conversationId, 'k']),

  /** `order`: of `latestFirst`. */
  filesOfMessage: (conversationId: string, order: number): Key =>
    encodeKey(['c', conversationId, 'a', order]),
  allFilesOfMessages: (conversationId: string): KeyRange => rangeOf(['c', conversationId, 'a']),
  messageOfFile: (conversationId: string, fileId: string, seq: number): Key =>
    encodeKey(['c', conversationId, 'b', fileId, seq]),
  messagesOfFile: (conversationId: string, fileId: string): KeyRange =>
    rangeOf(['c', conversationId, 'b', fileId]),

  group: (groupId: string): Key => encodeKey(['c', groupId, 'g']),
  groupHead: (groupId: string): Key => encodeKey(['c', groupId, 'hg']),
  member: (groupId: string, folded: string): Key => encodeKey(['c', groupId, 'p', folded]),
  members: (groupId: string): KeyRange => rangeOf(['c', groupId, 'p']),
  person: (groupId: string, number: number): Key => encodeKey(['c', groupId, 'n', number]),
  people: (groupId: string): KeyRange => rangeOf(['c', groupId, 'n']),
  senders: (groupId: string, block: number): Key => encodeKey(['c', groupId, 's', block]),
  mention: (groupId: string, number: number, seq: number): Key => encodeKey(['c', groupId, 'x', number, seq]),
  invitation: (groupId: string, id: string): Key => encodeKey(['c', groupId, 'v', id]),
  invitations: (groupId: string): KeyRange => rangeOf(['c', groupId, 'v']),
  report: (groupId: string, seq: number): Key => encodeKey(['c', groupId, 'q', seq]),
  reports: (groupId: string): KeyRange => rangeOf(['c', groupId, 'q']),
  reported: (groupId: string): Key => encodeKey(['c', groupId, 'qn']),
  escalationPolicy: (groupId: string): Key => encodeKey(['c', groupId, 'up']),
  handle: (folded: string): Key => encodeKey(['n', folded]),
  handles: (): KeyRange => rangeOf(['n']),

  conversation: (conversationId: string): KeyRange => rangeOf(['c', conversationId]),
  conversations: (): KeyRange => rangeOf(['c']),

  file: (fileId: string): Key => encodeKey(['f', fileId, 'i']),
  piece: (fileId: string, number: number): Key => encodeKey(['f', fileId, 'p', number]),
  pieces: (fileId: string): KeyRange => rangeOf(['f', fileId, 'p']),
  fileUse: (fileId: string, conversationId: string): Key => encodeKey(['f', fileId, 'u', conversationId]),
  fileUses: (fileId: string): KeyRange => rangeOf(['f', fileId, 'u']),
  wholeFile: (fileId: string): KeyRange => rangeOf(['f', fileId]),
  files: (): KeyRange => rangeOf(['f']),

  task: (accountId: string): Key => encodeKey(['t', accountId]),
  tasks: (): KeyRange => rangeOf(['t']),

  incarnation: (): Key => encodeKey(['z', 'incarnation']),
  rewind: (): Key => encodeKey(['z', 'rewind']),
  reopening: (): Key => encodeKey(['z', 'reopening']),
  schema: (): Key => encodeKey(['z', 'schema']),
  /** The last request to yield. Only its change in the feed counts (forwarding/writer-coordinator.ts). */
  yieldRequest: (): Key => encodeKey(['z', 'yield']),
  retained: (conversationId: string): Key => encodeKey(['z', 'retained', conversationId]),
  ownersProvided: (): Key => encodeKey(['z', 'owners']),
  linkSecret: (): Key => encodeKey(['z', 'links']),
  signingKey: (id: string): Key => encodeKey(['z', 'signers', id]),
  signingKeys: (): KeyRange => rangeOf(['z', 'signers']),
  sealSecret: (): Key => encodeKey(['z', 'seal']),
  backupSecret: (): Key => encodeKey(['z', 'fingerprints']),
  importMarker: (): Key => encodeKey(['z', 'import']),
  pushPosition: (): Key => encodeKey(['z', 'push']),
};

/** Converts a message's number to one that is lower for later messages, and back. */
export function latestFirst(seq: number): number {
  return Number.MAX_SAFE_INTEGER - seq;
}

/** Messages with from <= seq < to. */
export function messageRange(conversationId: string, from: number, to: number): KeyRange {
  return { start: keys.message(conversationId, from), end: keys.message(conversationId, to) };
}

/** Annotations of messages with from <= seq < to. */
export function annotationRange(conversationId: string, from: number, to: number): KeyRange {
  return { start: keys.annotation(conversationId, from), end: keys.annotation(conversationId, to) };
}

/** An account's reactions to messages with from <= seq < to. */
export function reactedRange(conversationId: string, accountId: string, from: number, to: number): KeyRange {
  const start = encodeKey(['c', conversationId, 'o', accountId, from]);
  return { start, end: encodeKey(['c', conversationId, 'o', accountId, to]) };
}

/** The people who have reacted to a message with one emoji, earliest first. */
export function reactorRange(conversationId: string, seq: number, emoji: string): KeyRange {
  return rangeOf(['c', conversationId, 'r', seq, emoji]);
}

/** Marks of messages with from <= seq < to that the account has deleted for itself. */
export function hiddenRange(accountId: string, conversationId: string, from: number, to: number): KeyRange {
  return {
    start: keys.hidden(accountId, conversationId, from),
    end: keys.hidden(accountId, conversationId, to),
  };
}

/** Messages with from <= seq < to that mention a group member; for number 0, those that mention everybody. */
export function mentionRange(groupId: string, number: number, from: number, to: number): KeyRange {
  return { start: keys.mention(groupId, number, from), end: keys.mention(groupId, number, to) };
}

/** All groups, and the few direct conversations whose ids also begin with 'g'. */
export function groupRange(): KeyRange {
  return { start: encodeKey(['c', 'g']), end: encodeKey(['c', 'h']) };
}

/** Accounts whose folded username starts with `prefix` (ASCII). `after`: only names that follow this one. */
export function accountRange(prefix: string, after: string | undefined): KeyRange {
  return namedRange(['a'], prefix, after);
}

/** Like `accountRange`, for the members of a group. */
export function memberRange(groupId: string, prefix: string, after: string | undefined): KeyRange {
  return namedRange(['c', groupId, 'p'], prefix, after);
}

/** Like `accountRange`, for the handles of groups. */
export function handleRange(prefix: string, after: string | undefined): KeyRange {
  return namedRange(['n'], prefix, after);
}

/** Keys that consist of these parts and a name starting with `prefix`. */
function namedRange(parts: readonly string[], prefix: string, after: string | undefined): KeyRange {
  const base = Buffer.concat([encodeKey(parts), Buffer.from([0x02]), Buffer.from(prefix, 'ascii')]);
  const end = Buffer.from(base);
  end[end.length - 1] = (end[end.length - 1] ?? 0) + 1;
  if (after === undefined) return { start: base, end };
  return { start: keyAfter(encodeKey([...parts, after])), end };
}
