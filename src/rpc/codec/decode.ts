import { timestampMs, type Timestamp } from '@bufbuild/protobuf/wkt';
import type { Encrypted } from '../../api/holdfast/v1/content_pb.js';
import {
  ConversationKind,
  type GroupHistory,
  type GroupJoin,
  type GroupPermission,
} from '../../api/holdfast/v1/conversation_pb.js';
import type { CoreChat } from '../../chat/chat.js';
import type { JoinTarget, Kinds, Target, Time } from '../../chat/context/types.js';
import type { EncryptedText } from '../../chat/messages/encrypted-text.js';
import { histories, joins, permissions } from '../../wire/names.js';

// Converts the API's types to the domain's.

/** Larger values are beyond all sequence numbers, so they need not be distinguished. */
export function decodeSeq(seq: bigint): number {
  return seq > BigInt(Number.MAX_SAFE_INTEGER) ? Number.MAX_SAFE_INTEGER : Number(seq);
}

export function decodeOptionalSeq(seq: bigint | undefined): number | undefined {
  return seq === undefined ? undefined : decodeSeq(seq);
}

type ApiTarget =
  | { readonly case: 'username' | 'conversationId'; readonly value: string }
  | { readonly case: undefined };

export function decodeTarget(target: ApiTarget): Target | undefined {
  if (target.case === undefined) return undefined;
  return target.case === 'username' ? { username: target.value } : { conversationId: target.value };
}

/** Undefined if nothing is forwarded. */
export function decodeForward(request: {
  readonly forwardConversationId: string;
  readonly forwardSeq: bigint;
}) {
  const { forwardConversationId: conversationId, forwardSeq } = request;
  if (conversationId === '' && forwardSeq === 0n) return undefined;
  return { conversationId, seq: decodeSeq(forwardSeq) };
}

type ApiJoin =
  | { readonly case: 'conversationId' | 'handle' | 'invitation'; readonly value: string }
  | { readonly case: undefined };

export function decodeJoin(target: ApiJoin): JoinTarget | undefined {
  if (target.case === 'invitation') return { invitation: target.value };
  if (target.case === 'handle') return { handle: target.value };
  return target.case && { conversationId: target.value };
}

/** Ignores kinds that this server does not know. An empty list means direct conversations, the only kind of version 0.1. */
export function decodeKinds(kinds: readonly ConversationKind[]): Kinds {
  if (kinds.length === 0) return ['direct'];
  const direct = kinds.includes(ConversationKind.DIRECT);
  const group = kinds.includes(ConversationKind.GROUP);
  return [...(direct ? (['direct'] as const) : []), ...(group ? (['group'] as const) : [])];
}

/**
 * The first and the last time that `google.protobuf.Timestamp` allows, the years 1 to 9999. The library also reads others,
 * which can be beyond the numbers that records can store.
 */
const [earliest, latest] = [-62_135_596_800_000, 253_402_300_799_000];

/** Programs send later times for "for ever". They become the end of the year 9999. */
export function decodeTime(time: Timestamp | undefined): Time | undefined {
  return time && Math.max(earliest, Math.min(Math.trunc(timestampMs(time)), latest));
}

/** Returns undefined for a value that is unspecified or unknown to this server. */
export function decodeSettings(set: {
  readonly join: GroupJoin;
  readonly history: GroupHistory;
  readonly posting: GroupPermission;
  readonly adding: GroupPermission;
}) {
  return {
    join: joins.nameOf(set.join),
    history: histories.nameOf(set.history),
    posting: permissions.nameOf(set.posting),
    adding: permissions.nameOf(set.adding),
  };
}

/** A key that was shared before a restore may be lost, so such a ciphertext gets a version that no group has. */
export function decodeEncrypted(
  encrypted: Encrypted | undefined,
  chat: Pick<CoreChat, 'rewind'>,
): EncryptedText | undefined {
  if (!encrypted) return undefined;
  const { ciphertext, mentions, membersVersion, generation } = encrypted;
  const isCurrent = Number(generation) === (chat.rewind()?.generation ?? 0);
  return { ciphertext, mentions, membersVersion: isCurrent ? Number(membersVersion) : -1 };
}
