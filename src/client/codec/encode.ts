import { ConversationKind, GroupHistory } from '../../api/holdfast/v1/conversation_pb.js';
import { encodeContent } from '../../wire/content.js';
import { histories, joins, permissions, receipts } from '../../wire/names.js';
import type { ConversationKind as Kind, GroupSettings, MessageExtras, Target } from '../types.js';

// Converts the client's types to the API's.

export function encodeTarget(target: Target) {
  return target.conversationId === undefined
    ? { case: 'username' as const, value: target.username }
    : { case: 'conversationId' as const, value: target.conversationId };
}

export function encodeExtras(extras: MessageExtras) {
  const {
    replyTo,
    quietly = false,
    forward,
    fileIds = [],
    threadSeq,
    alsoToGroup = false,
    title = '',
  } = extras;
  return {
    ...(extras.content && { content: encodeContent(extras.content) }),
    fileIds: [...fileIds],
    title,
    ...(threadSeq !== undefined && { threadSeq: BigInt(threadSeq), alsoToGroup }),
    ...(replyTo !== undefined && { replyToSeq: BigInt(replyTo), replyQuietly: quietly }),
    ...(forward && { forwardConversationId: forward.conversationId, forwardSeq: BigInt(forward.seq) }),
  };
}

/** Where a page of messages begins. `beforeSeq` and `afterSeq` exclude each other. */
export type Bound = { readonly beforeSeq?: number | undefined; readonly afterSeq?: number | undefined };

/** Leaves the list empty for direct conversations alone, which is the servers' default. */
export function encodeKinds(kinds: readonly Kind[] = []): ConversationKind[] {
  const all = { direct: ConversationKind.DIRECT, group: ConversationKind.GROUP };
  return kinds.includes('group') ? kinds.map((kind) => all[kind]) : [];
}

/** Leaves out missing settings, so that servers keep them or use the default. */
export function encodeSettings(settings: Partial<GroupSettings>) {
  const { title, topic, handle, join, history, posting, adding, readReceipts, retentionDays, picture } =
    settings;
  return {
    ...(title !== undefined && { title }),
    ...(topic !== undefined && { topic }),
    ...(handle !== undefined && { handle }),
    ...(join && { join: joins.valueOf(join) }),
    ...(history && { history: histories.valueOf(history) }),
    ...(posting && { posting: permissions.valueOf(posting) }),
    ...(adding && { adding: permissions.valueOf(adding) }),
    ...(readReceipts && { readReceipts: receipts.valueOf(readReceipts) }),
    ...(retentionDays !== undefined && { retentionDays }),
    ...(picture !== undefined && { pictureFileId: picture }),
    ...(settings.topics !== undefined && { topics: settings.topics }),
    ...(settings.preview !== undefined && { preview: settings.preview }),
  };
}

/** What new members can read: everything that the user can read, or what the group's setting permits. */
export function encodeHistory(allHistory = false): GroupHistory {
  return allHistory ? GroupHistory.ALL : GroupHistory.UNSPECIFIED;
}
