import { ConversationList, type ListedConversation } from '../conversations/conversation-list.js';
import { asDeleted, withMarks, withoutSender } from '../rules/message-changes.js';
import type { ChatEvent, Conversation, Message, Time } from '../types.js';
import { copyLimits, sizeOf, type CopyPart } from './copy-index.js';

/** What the offline copy has of one conversation. A part is undefined until it is fetched, or if it does not fit. */
export type ConversationCopy = {
  readonly conversation: ListedConversation;
  /** Newest first. */
  readonly pins?: readonly Message[] | undefined;
  /** The newest ones, including replies in threads. Oldest first. */
  readonly messages?: readonly Message[] | undefined;
};

/** The conversation whose copy an event can change. */
export function conversationIdOf(event: ChatEvent): string | undefined {
  switch (event.type) {
    case 'message':
    case 'messageChanged':
      return event.message.conversationId;
    case 'conversation':
      return event.conversation.id;
    case 'messageMarked':
    case 'messageDeleted':
    case 'accountDeleted':
    case 'conversationLeft':
    case 'read':
    case 'resync':
      return event.conversationId;
    default:
      return undefined;
  }
}

export function asListed(conversation: Conversation, accountId: string): ListedConversation {
  return listedAfter({ ...conversation, activity: 0 }, { type: 'conversation', conversation }, accountId);
}

/** Applies an event of this conversation. The copy may include the event already. */
export function withEvent(copy: ConversationCopy, event: ChatEvent, accountId: string): ConversationCopy {
  const change = (message: Message): Message | [] => messageAfter(message, event, accountId) ?? [];
  const messages = copy.messages?.flatMap(change);
  if (event.type === 'message' && event.message.seq > (messages?.at(-1)?.seq ?? 0))
    messages?.push(event.message);
  const known = [...(messages ?? []), ...(copy.pins?.flatMap(change) ?? [])];
  return {
    conversation: listedAfter(copy.conversation, event, accountId),
    pins: copy.pins && pinsAmong(known),
    messages: messages?.slice(-copyLimits.messages),
  };
}

/** The part that has to be fetched, because an applied event does not contain the change. */
export function staleAfter({ pins }: ConversationCopy, event: ChatEvent): CopyPart | undefined {
  if (event.type === 'message' && ['settings', 'role'].includes(event.message.event?.kind ?? ''))
    return 'conversation';
  const about = 'message' in event ? event.message : event.type === 'messageMarked' ? event : undefined;
  return about?.pinned && pins?.every(({ seq }) => seq !== about.seq) ? 'pins' : undefined;
}

/** Newest first. Of two versions of a message, the later one in the list counts. */
export function pinsAmong(messages: readonly Message[]): readonly Message[] {
  const bySeq = new Map(messages.map((message) => [message.seq, message]));
  return [...bySeq.values()].filter(({ pinned }) => pinned).sort((a, b) => b.seq - a.seq);
}

/** The newest messages that fit the size for one conversation. */
export function newestOf(messages: readonly Message[]): readonly Message[] {
  let bytes = 0;
  return messages.slice(
    messages.findLastIndex((one) => (bytes += sizeOf(one)) > copyLimits.messageBytes) + 1,
  );
}

/** Applies a group's retention period, which also passes while no server reports deletions. */
export function withoutExpired(copy: ConversationCopy, now: Time): ConversationCopy {
  const { conversation, pins, messages } = copy;
  const { group, lastMessage } = conversation;
  const days = group?.retentionDays;
  if (!days) return copy;
  const remains = ({ createTime }: Message): boolean => createTime > now - days * 86_400_000;
  return {
    conversation:
      lastMessage && !remains(lastMessage) ? { ...conversation, lastMessage: undefined } : conversation,
    pins: pins?.filter(remains),
    messages: messages?.filter(remains),
  };
}

/** Whether one version of a message has a deletion, an edit or a change of its urgency that the other lacks. */
export function isNewer(one: Message, other: Message): boolean {
  const urgency = ({ content }: Message): number => (content?.type === 'urgent' ? content.version : 0);
  if (other.deleted) return false;
  return one.deleted || (one.editTime ?? 0) > (other.editTime ?? 0) || urgency(one) > urgency(other);
}

function listedAfter(before: ListedConversation, event: ChatEvent, accountId: string): ListedConversation {
  const list = new ConversationList(accountId, undefined, (_, news) => news);
  list.restore([before]);
  list.apply(event);
  return list.get(before.id) ?? before;
}

function messageAfter(message: Message, event: ChatEvent, accountId: string): Message | undefined {
  switch (event.type) {
    case 'message': {
      // The copy can be ahead of its checkpoint. A catch-up reports no changes to the messages that it sends again.
      return event.message.seq === message.seq && isNewer(event.message, message) ? event.message : message;
    }
    case 'messageChanged':
      return event.message.seq === message.seq && !message.deleted ? event.message : message;
    case 'messageMarked':
      return event.seq === message.seq && !message.deleted ? withMarks(message, event, accountId) : message;
    case 'messageDeleted':
      if (!event.seqs.includes(message.seq)) return message;
      return event.forEveryone ? asDeleted(message) : undefined;
    case 'accountDeleted':
      return withoutSender(message, event.accountId);
    default:
      return message;
  }
}
