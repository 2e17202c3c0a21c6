import type { MessageInitShape } from '@bufbuild/protobuf';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import {
  ConversationKind,
  type ConversationSchema,
  type MessageSchema,
} from '../../api/holdfast/v1/conversation_pb.js';
import type { SubscribeResponseSchema } from '../../api/holdfast/v1/message_pb.js';
import { isGroupId } from '../../chat/context/ids.js';
import type {
  Account,
  Caller,
  Conversation,
  Event,
  EventBody,
  Message,
  Profile,
  Session,
} from '../../chat/context/types.js';
import { nameInShortcode } from '../../model/custom-emoji.js';
import { isEncrypted } from '../../model/content/encryption.js';
import { encodeContent } from '../../wire/content.js';
import { clientKinds, presences, sections } from '../../wire/names.js';
import { encodeFile } from './encode-files.js';
import { encodeGroup, encodeGroupEvent, encodeMember, encodeNotifications } from './encode-group.js';
import { encodeThread, encodeTyping } from './encode-threads.js';

// Converts the domain's types to the API's.

export function encodeAccount(account: Account) {
  return { ...account, pictureFileId: account.picture };
}

export function encodeProfile(profile: Profile) {
  return { ...profile, pictureFileId: profile.picture, createTime: profile.createTime || null };
}

export function encodeSession(session: Session) {
  return {
    ...session,
    client: session.client && clientKinds.valueOf(session.client),
    newDevice: session.isNew,
  };
}

export function encodeMessage(message: Message): MessageInitShape<typeof MessageSchema> {
  const { mentions, event, replyTo = 0, editTime, reactions, files, threadSeq = 0 } = message;
  const isInDirectThread = threadSeq > 0 && !isGroupId(message.conversationId);
  // Always the same fields, so that the encoder sees one shape.
  return {
    conversationId: message.conversationId,
    seq: BigInt(message.seq),
    senderId: message.senderId,
    sender: message.sender,
    senderDeleted: message.senderDeleted,
    text: message.text,
    createTime: timestamp(message.createTime),
    clientMessageId: message.clientMessageId,
    deleted: message.deleted,
    teams: message.teams?.map((team) => ({ ...team, accountIds: [...team.accountIds] })) ?? [],
    mentions: mentions?.map((mention) => ({ ...mention })) ?? [],
    event: event && encodeGroupEvent(event),
    replyToSeq: BigInt(replyTo),
    forwardedFrom: message.forwardedFrom,
    edited: editTime !== undefined,
    editTime: editTime === undefined ? undefined : timestamp(editTime),
    reactions: reactions?.map(withCustomEmoji) ?? [],
    pinned: message.pinned ?? false,
    files: files?.map(encodeFile) ?? [],
    withoutText: message.withoutText ?? false,
    // A client that shows threads only in channels would hide a reply with `threadSeq`.
    threadSeq: isInDirectThread ? 0n : BigInt(threadSeq),
    directThreadSeq: isInDirectThread ? BigInt(threadSeq) : 0n,
    alsoToGroup: message.alsoToGroup ?? false,
    title: message.title ?? '',
    content: message.content && encodeContent(message.content),
    ciphertext: message.ciphertext ?? '',
  };
}

/** As `timestampFromMs`, without creating a message. */
function timestamp(time: number): { seconds: bigint; nanos: number } {
  const seconds = Math.floor(time / 1_000);
  return { seconds: BigInt(seconds), nanos: (time - seconds * 1_000) * 1_000_000 };
}

/** For routes that on-call tokens can call, which must not read messages. */
export function encodeConversationFor(
  { onCallToken }: Caller,
  conversation: Conversation,
): MessageInitShape<typeof ConversationSchema> {
  return { ...encodeConversation(conversation), ...(onCallToken && { lastMessage: undefined }) };
}

export function encodeConversation(conversation: Conversation): MessageInitShape<typeof ConversationSchema> {
  const { id, title, members, closed, blocked = false, lastMessage, group, notifications } = conversation;
  const { section, sectionTime = 0, threadCounts } = conversation;
  return {
    id,
    kind: group ? ConversationKind.GROUP : ConversationKind.DIRECT,
    title,
    members: members.map(encodeMember),
    headSeq: BigInt(conversation.headSeq),
    readSeq: BigInt(conversation.readSeq),
    unreadCount: BigInt(conversation.unreadCount),
    closed,
    blocked,
    ...(lastMessage && { lastMessage: encodeMessage(lastMessage) }),
    ...(group && encodeGroup(group)),
    // Clients without encryption then offer no message box, and so never send a text or a draft unencrypted.
    ...(isEncrypted(id) && { readOnly: true, acceptsEncrypted: !group?.readOnly }),
    ...(threadCounts && { threadCounts }),
    ...(notifications && encodeNotifications(notifications)),
    markedUnread: conversation.markedUnread ?? false,
    unreadFromSeq: BigInt(conversation.unreadFromSeq ?? 0),
    markVersion: conversation.markVersion ?? 0,
    estimated: conversation.estimated ?? false,
    ...(section && { section: sections.valueOf(section), sectionTime: timestampFromMs(sectionTime) }),
  };
}

type SubscribeReply = MessageInitShape<typeof SubscribeResponseSchema>;

export function encodeEvent({ body, resumeToken }: Event): SubscribeReply {
  const keywordHit = body.type === 'message' && body.keywordHit;
  return { event: encodeBody(body), resumeToken, ...(keywordHit && { keywordHit }) } as SubscribeReply;
}

function encodeBody(body: EventBody) {
  switch (body.type) {
    case 'message':
      return { case: 'message', value: encodeMessage(body.message) };
    case 'messageDeleted': {
      const { conversationId, seqs, forEveryone } = body;
      return { case: 'messageDeleted', value: { conversationId, seqs: seqs.map(BigInt), forEveryone } };
    }
    case 'messageChanged': {
      const { message, mentioned } = body;
      const value = {
        message: encodeMessage(message),
        mentioned: mentioned.map((mention) => ({ ...mention })),
      };
      return { case: 'messageChanged', value };
    }
    case 'messageMarked': {
      const { conversationId, seq, pinned, reactions, reacted } = body;
      const value = {
        conversationId,
        seq: BigInt(seq),
        pinned,
        reactions: reactions.map(withCustomEmoji),
        reacted: reacted.map(withCustomEmoji),
        tallies: [...(body.tallies ?? [])],
      };
      return { case: 'messageMarked', value };
    }
    case 'threadChanged':
      return { case: 'threadChanged', value: { thread: encodeThread(body.thread), news: body.news } };
    case 'threadsStale':
      return { case: 'threadsStale', value: { conversationId: body.conversationId } };
    case 'read':
      return {
        case: 'read',
        value: { conversationId: body.conversationId, readSeq: BigInt(body.readSeq) },
      };
    case 'conversation':
      return { case: 'conversation', value: encodeConversation(body.conversation) };
    case 'accountDeleted':
      return {
        case: 'accountDeleted',
        value: { conversationId: body.conversationId, accountId: body.accountId },
      };
    case 'left':
      return { case: 'conversationLeft', value: { conversationId: body.conversationId } };
    case 'feature':
      return body.event;
    case 'listChanged':
      // Blocks had an event of their own before there were personal events.
      if (body.list === 'blocks') return { case: 'blocksChanged', value: {} };
      return { case: 'personal', value: { [body.list]: true } };
    case 'resync':
      return { case: 'resync', value: { conversationId: body.conversationId ?? '' } };
    case 'readerMoved': {
      const { conversationId, accountId, readSeq } = body;
      return { case: 'readerMoved', value: { conversationId, accountId, readSeq: BigInt(readSeq) } };
    }
    case 'typing':
      return { case: 'typing', value: encodeTyping(body.typing) };
    case 'presence': {
      const states = body.states.map((state) => presences.valueOf(state));
      return { case: 'presenceChanged', value: { accountIds: [...body.accountIds], states } };
    }
    case 'heartbeat':
      return { case: 'heartbeat', value: {} };
  }
}

function withCustomEmoji<T extends { readonly emoji: string }>(reaction: T): T & { customEmoji: string } {
  return { ...reaction, customEmoji: nameInShortcode(reaction.emoji) ?? '' };
}
