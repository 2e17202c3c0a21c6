import { encodeKey, keyAfter, rangeOf } from '../../storage/kv/key-codec.js';
import type { KeyRange } from '../../storage/kv/store.js';
import { tables } from './tables.js';

/** Converts a message's number to one that is lower for later messages, and back. */
export function latestFirst(seq: number): number {
  return Number.MAX_SAFE_INTEGER - seq;
}

/** Messages with from <= seq < to. */
export function messageRange(conversationId: string, from: number, to: number): KeyRange {
  return { start: tables.message.key(conversationId, from), end: tables.message.key(conversationId, to) };
}

/** Annotations of messages with from <= seq < to. */
export function annotationRange(conversationId: string, from: number, to: number): KeyRange {
  return {
    start: tables.annotation.key(conversationId, from),
    end: tables.annotation.key(conversationId, to),
  };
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
    start: tables.hidden.key(accountId, conversationId, from),
    end: tables.hidden.key(accountId, conversationId, to),
  };
}

/** Messages with from <= seq < to that mention a group member; for number 0, those that mention everybody. */
export function mentionRange(groupId: string, number: number, from: number, to: number): KeyRange {
  return { start: tables.mention.key(groupId, number, from), end: tables.mention.key(groupId, number, to) };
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
