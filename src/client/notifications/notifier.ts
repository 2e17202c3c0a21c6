import { quietEnd } from '../../model/quiet/quiet-end.js';
import { quietEffect, type QuietEffect } from '../../model/quiet/quiet-hours.js';
import { isInConversation } from '../../model/threads.js';
import type { ChatModel } from '../chat-model.js';
import type { ListedConversation } from '../conversations/conversation-list.js';
import { isFor } from '../rules/group-changes.js';
import type { OwnQuietHours } from '../state/own-quiet-hours.js';
import type { ChatEvent, Message, Time } from '../types.js';
import { countedUnread, notificationLevel } from './notification-level.js';

type Edit = Pick<Extract<ChatEvent, { type: 'messageChanged' }>, 'message' | 'mentioned'>;
type Call = { readonly conversation: ListedConversation; readonly message: Message };
type Seen = { readonly headSeq: number; readonly mentions: number; readonly unread: number };
/** `isOver`: the message was deleted, or read in its thread. */
type Told = Pick<Message, 'seq' | 'senderId' | 'threadSeq'> & {
  readonly isOver?: () => boolean;
  /** A keyword hit in a thread that the user does not follow, which no count includes. */
  readonly isUncounted?: boolean;
};

const noNews = { threadCount: 0, mentionCount: 0 };
const nothing = { mentions: 0, unread: 0 };

/** The user's blocks and quiet hours. */
export type NotifierRules = {
  readonly isBlocked?: (accountId: string) => boolean;
  /** The user interface shows threads: `answerIn` tells of answers, and the other methods leave them out. */
  readonly threads?: boolean;
  readonly quiet?:
    | { readonly hours: Pick<OwnQuietHours, 'getSnapshot'>; readonly username: string }
    | undefined;
};

/**
 * Compares two states of the list. Finds conversations with new messages from others, and notifications that
 * are no longer needed.
 */
export class Notifier {
  private seen: ReadonlyMap<string, Seen> | undefined;
  /** Conversations with nothing to notify of. */
  private settled = new Map<string, 'read' | 'deleted'>();
  /** The last result of `news`. */
  private fresh: readonly ListedConversation[] = [];
  /** The last message of each conversation of which the user was notified. */
  private readonly told = new Map<string, Told>();

  constructor(
    private readonly accountId: string,
    private readonly rules: NotifierRules = {},
  ) {}

  /** Whether a message can be shown in a notification. */
  isHeard(message: Message | undefined): message is Message {
    return message !== undefined && this.isSaid(message) && !this.isAside(message);
  }

  /**
   * The answer in an event that notifies the user, and its group: it is unread in a thread that the user follows, or has
   * a keyword. Only a muted group keeps it from that. Resolves once the thread is known. To be called with every event.
   */
  async answerIn(
    event: ChatEvent,
    model: Pick<ChatModel, 'getSnapshot' | 'threads'>,
    now: Time,
  ): Promise<Call | undefined> {
    if (event.type === 'messageDeleted') {
      const told = this.told.get(event.conversationId);
      // Answers that notify nobody can follow it, so the last message does not show this.
      if (told && event.seqs.includes(told.seq))
        this.told.set(event.conversationId, { ...told, isOver: () => true });
    }
    const isEdit = event.type === 'messageChanged' && isFor({ mentions: event.mentioned }, this.accountId);
    // What the stream catches up with before the first list is old.
    if ((event.type !== 'message' && !isEdit) || !this.seen) return undefined;
    const { message } = event;
    const { conversationId: id, threadSeq, seq, senderId } = message;
    if (threadSeq === undefined || senderId === this.accountId || !this.isSaid(message)) return undefined;
    await model.threads.settled();
    const thread = model.threads.get(id, threadSeq);
    const conversation = model.getSnapshot().conversations.find((one) => one.id === id);
    const isHit = event.type === 'message' && event.keywordHit === true;
    const isUncounted = !thread?.following;
    if (!conversation || (isUncounted && (!isHit || seq <= conversation.readSeq))) return undefined;
    if (!isEdit && seq <= (thread?.readSeq ?? 0)) return undefined;
    const level = notificationLevel(conversation, now);
    const isToldOfGroup =
      !this.isAside(message) && (level === 'all' || isHit || isFor(message, this.accountId));
    if (level === 'none' || isToldOfGroup || this.effect(message, now) === 'silent') return undefined;
    const isOver = () => !isEdit && !isUncounted && model.threads.get(id, threadSeq)?.unreadCount === 0;
    this.told.set(id, { seq, senderId, threadSeq, isOver, isUncounted });
    this.settled.delete(id);
    return { conversation, message };
  }

  private isSaid({ deleted, event, senderId }: Message): boolean {
    return !deleted && !event && !this.isBlocked(senderId);
  }

  private isAside(message: Message): boolean {
    return this.rules.threads === true && !isInConversation(message);
  }

  /**
   * Conversations with a new message that the user wants to be notified of. The first call returns none,
   * because all messages are old then.
   */
  news(conversations: readonly ListedConversation[], now: Time): readonly ListedConversation[] {
    const { seen } = this;
    const shown = conversations.map((one) => [one.id, seenOf(one)] as const);
    this.seen = new Map([...(seen ?? []), ...shown]);
    this.fresh = seen
      ? conversations.filter((one) => this.isNews(one, seen, now) && !this.isSilent(one, now))
      : [];
    for (const { id, lastMessage } of this.fresh)
      if (this.isHeard(lastMessage)) this.told.set(id, lastMessage);
    return this.fresh;
  }

  /**
   * The message in an event that notifies the user although `news` does not tell of it, and its conversation: an edit has
   * mentioned the user, or the message has a keyword, or it comes through in quiet hours, when the next one may not.
   */
  callIn(event: ChatEvent, model: Pick<ChatModel, 'getSnapshot'>, now: Time): Call | undefined {
    if (event.type !== 'messageChanged' && event.type !== 'message') return undefined;
    const { message } = event;
    const conversation = model.getSnapshot().conversations.find(({ id }) => id === message.conversationId);
    if (!conversation) return undefined;
    const isCall =
      event.type === 'message'
        ? this.isThrough(event, conversation, now)
        : this.isCall(event, conversation, now);
    if (!isCall) return undefined;
    this.told.set(conversation.id, message);
    return { conversation, message };
  }

  /** Whether an edit has mentioned the user in a message that did not do so before. */
  isCall({ message, mentioned }: Edit, conversation: ListedConversation, now: Time): boolean {
    return (
      isFor({ mentions: mentioned }, this.accountId) &&
      message.senderId !== this.accountId &&
      this.isHeard(message) &&
      notificationLevel(conversation, now) !== 'none' &&
      this.effect(message, now) !== 'silent'
    );
  }

  private isThrough(
    { message, keywordHit }: Extract<ChatEvent, { type: 'message' }>,
    conversation: ListedConversation,
    now: Time,
  ): boolean {
    const { id, readSeq } = conversation;
    if (!this.seen || message.seq <= Math.max(readSeq, this.told.get(id)?.seq ?? 0)) return false;
    if (message.senderId === this.accountId || !this.isHeard(message)) return false;
    const level = notificationLevel(conversation, now);
    const isWanted = level === 'all' || (level === 'mentions' && isFor(message, this.accountId));
    if (keywordHit && !isWanted) return level !== 'none' && this.effect(message, now) !== 'silent';
    return isWanted && this.effect(message, now) === 'through';
  }

  /** Quiet hours keep the conversation from notifying the user, or the user was told by `callIn`. */
  private isSilent({ id, lastMessage, added }: ListedConversation, now: Time): boolean {
    const { quiet } = this.rules;
    if (!quiet) return false;
    const message = added && lastMessage?.event ? added : lastMessage;
    if (!message) return quietEnd(quiet.hours.getSnapshot(), now, id) !== undefined;
    const effect = this.effect(message, now);
    if (effect !== 'through') return effect === 'silent';
    return (message !== added && !this.isHeard(message)) || (this.told.get(id)?.seq ?? 0) >= message.seq;
  }

  private effect(message: Message, now: Time): QuietEffect {
    const { hours, username } = this.rules.quiet ?? {};
    return hours && quietEffect(hours.getSnapshot(), message, { username: username ?? '', now });
  }

  private isBlocked(accountId: string): boolean {
    return this.rules.isBlocked?.(accountId) ?? false;
  }

  private isNews(conversation: ListedConversation, seen: ReadonlyMap<string, Seen>, now: Time): boolean {
    const { id, headSeq, readSeq, lastMessage, added } = conversation;
    const before = seen.get(id) ?? { headSeq: headSeq - 1, mentions: 0, unread: 0 };
    if (added?.seq === headSeq && headSeq > before.headSeq) return true;
    if (headSeq <= before.headSeq || countedUnread({ ...conversation, threadNews: noNews }, now) === 0)
      return false;
    const isHeard = this.isHeard(lastMessage);
    if (isHeard && lastMessage.senderId === this.accountId) return false;
    // After an interruption, the earlier messages can have been read on another device.
    const known = readSeq >= before.headSeq ? nothing : before;
    const { mentions, unread } = seenOf(conversation);
    // Servers don't count beyond a maximum.
    if (notificationLevel(conversation, now) !== 'all')
      return mentions > known.mentions || (isHeard && isFor(lastMessage, this.accountId));
    // There can also be unread messages before one that notifies nobody.
    return isHeard || unread > known.unread;
  }

  /**
   * Ids of conversations whose newest message was read or deleted since the last call, or that no longer
   * exist, or of which the user was told by somebody whom the user has blocked since. The first call returns all that are
   * read or deleted.
   */
  over(conversations: readonly ListedConversation[]): readonly string[] {
    const { settled } = this;
    const now = new Map<string, 'read' | 'deleted'>();
    for (const id of this.seen?.keys() ?? []) now.set(id, 'read');
    for (const { id, readSeq, unreadCount, lastMessage, added, threadNews } of conversations) {
      // Without `told`, the servers may have sent a notification of an answer.
      const told = this.told.get(id);
      const isInThread = told?.isUncounted
        ? told.seq > readSeq
        : !!threadNews?.threadCount && (!told || told.threadSeq !== undefined);
      if (unreadCount === 0 && !added && !isInThread) now.set(id, 'read');
      else if (lastMessage?.deleted !== false) now.set(id, 'deleted');
      else now.delete(id);
    }
    this.settled = now;
    const fresh = new Set(this.fresh.map(({ id }) => id));
    // A new notification does not show the deleted message, but says that there are others.
    const over = [...now].flatMap(([id, why]) =>
      settled.get(id) === why || (why === 'deleted' && fresh.has(id)) ? [] : [id],
    );
    const ended = [...this.told].flatMap(([id, { senderId, isOver }]) =>
      this.isBlocked(senderId) || (isOver?.() && !fresh.has(id)) ? [id] : [],
    );
    for (const id of ended) this.told.delete(id);
    return [...new Set([...over, ...ended])];
  }
}

function seenOf({ headSeq, group, unreadCount }: ListedConversation): Seen {
  return { headSeq, mentions: group?.mentionCount ?? 0, unread: unreadCount };
}
