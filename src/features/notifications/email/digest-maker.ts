import { firstWords } from '../../../model/markup/plain-text.js';
import { notificationLevel } from '../../../model/notification-level.js';
import { quietEnd } from '../../../model/quiet-end.js';
import { quietEffect } from '../../../model/quiet-hours.js';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import { decodeBlocked } from '../../../chat/blocking/ignored-senders.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Conversation, Message, Time } from '../../../chat/context/types.js';
import type { ConversationStore } from '../../../chat/conversations/conversation-store.js';
import { isRefusal } from '../../../chat/errors/chat-error.js';
import type { KeywordMatcher } from '../../../chat/keywords/keyword-matcher.js';
import { decodeKeywords } from '../../../chat/keywords/keyword-store.js';
import type { Accesses } from '../../../chat/membership/access.js';
import { mentionsMember } from '../../../chat/message-log/mention-rows.js';
import type { MessageViews } from '../../../chat/message-views/message-views.js';
import type { ProfileStore } from '../../../chat/people/profile-store.js';
import { neverQuiet, quietTables } from '../quiet-hours/quiet-tables.js';
import { storedRecord } from '../../../chat/store-access/optimistic.js';
import { mentionRange } from '../../../chat/tables/key-ranges.js';
import type { Threads } from '../../../chat/threads/threads.js';
import { conversationPages } from '../../../chat/conversations/conversation-pages.js';
import { tables } from '../../../chat/tables/tables.js';
import { countedWithThreads, shouldNotify } from '../content/reply-alerts.js';
import { senderName } from '../content/sender-name.js';
import { summaryOf } from '../content/summary-of.js';
import { withTitle } from '../content/with-title.js';
import { quietRules } from '../quiet-hours/quiet-periods.js';
import type { Unread } from './email-templates.js';

/** Number of conversations that a letter names. */
const mostListed = 20;
/** Number of characters of a text. */
const longest = 200;
/** Number of messages that are read at a time, from the newest one back, and the maximum, which holds for mentions apart. */
const together = 50;
const mostRead = 500;

type Filters = {
  readonly blocked: ReadonlySet<string>;
  readonly keywords: KeywordMatcher;
  readonly isLoud: (message: Message) => boolean;
};

export type DigestContent = { readonly listed: readonly Unread[]; readonly others: number };
const unfollowed = { following: false, readSeq: 0 };
const nothing: DigestContent = { listed: [], others: 0 };

/**
 * Finds what somebody has missed. It sees what the person sees: all reads check the membership (G11), and the servers'
 * counts tell what is unread (G12).
 */
export class DigestMaker {
  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'now'>,
    private readonly accesses: Pick<Accesses, 'requests' | 'decode'>,
    private readonly conversations: Pick<ConversationStore, 'list'>,
    private readonly views: Pick<MessageViews, 'read'>,
    private readonly profiles: Pick<ProfileStore, 'get'>,
    private readonly threads: Pick<Threads, 'get'>,
  ) {}

  /**
   * Conversations with an unread message since `away`, the latest first. None in quiet hours, unless a message comes through:
   * the letter follows when they are over.
   */
  async since(accountId: string, away: Time, withText: boolean): Promise<DigestContent> {
    const { now } = this.context;
    const { blocked, keywords, rules, username } = await this.wishesOf(accountId);
    const mayCome = rules.mentions || [rules.people, rules.words, rules.conversations].some(isFilled);
    if (quietEnd(rules, now()) !== undefined && !mayCome) return nothing;
    const isLoud = (message: Message) =>
      quietEnd(rules, now(), message.conversationId) === undefined ||
      quietEffect(rules, message, { username, now: now() }) === 'through';
    const listed: Unread[] = [];
    let others = 0;
    let isDue = false;
    for await (const page of conversationPages(this.conversations, { accountId, sessionId: '' })) {
      for (const conversation of page) {
        // An edit can add a mention, and does not move its conversation up the list.
        const isOld = (conversation.lastMessage?.createTime ?? Infinity) <= away;
        if (isOld && !hasMentions(conversation)) continue;
        const count = countedWithThreads(conversation, now());
        if (count === 0 && !(keywords.words.length > 0 && mayHaveHits(conversation, now()))) continue;
        const found = await this.newest(accountId, conversation, away, { blocked, keywords, isLoud });
        if (!found) continue;
        const { last } = found;
        isDue ||= found.isLoud;
        if (listed.length < mostListed)
          listed.push(await this.describe(conversation, Math.max(count, 1), last, withText));
        else others += 1;
      }
    }
    return isDue ? { listed, others } : nothing;
  }

  /** Whom the person blocks, the keywords, and the quiet hours now. */
  private async wishesOf(accountId: string) {
    const { store, now } = this.context;
    const own = [
      { key: quietTables.quiet.key(accountId) },
      { key: tables.profile.key(accountId) },
      { key: tables.keywords.key(accountId) },
    ];
    const [blocks, quiet, profile, keywords] = (await store.read([tables.block.range(accountId), ...own]))
      .results;
    const record = storedRecord(quiet?.[0], quietTables.quiet)?.record ?? neverQuiet;
    return {
      blocked: decodeBlocked(blocks),
      keywords: decodeKeywords(keywords?.[0]),
      rules: quietRules(record, now(), now()),
      username: storedRecord(profile?.[0], tables.profile)?.record.username ?? '',
    };
  }

  /**
   * The newest unread message since `away` that the person wants to be told of, and whether it does not have to wait for the
   * end of quiet hours. One that does not have to wait comes before newer ones that do.
   */
  private async newest(
    accountId: string,
    conversation: Conversation,
    away: Time,
    { blocked, keywords, isLoud }: Filters,
  ): Promise<{ readonly last: Message; readonly isLoud: boolean } | undefined> {
    const { id, readSeq } = conversation;
    const level = notificationLevel(conversation, this.context.now());
    let last: Message | undefined;
    for await (const messages of this.changed(accountId, conversation, away)) {
      const threads = await this.threadsOf(accountId, id, messages);
      for (const message of messages) {
        const { senderId, deleted, event, mentions = [] } = message;
        if (senderId === accountId || deleted || event || blocked.has(senderId)) continue;
        const isCalled = mentions.some((one) => one.everyone || one.accountId === accountId);
        const { seq, threadSeq, alsoToGroup = false } = message;
        const thread = threadSeq === undefined ? undefined : (threads.get(threadSeq) ?? unfollowed);
        const hasKeyword = conversation.group !== undefined && keywords.find(message) !== undefined;
        if (!shouldNotify({ seq, thread, alsoToGroup, isCalled, hasKeyword }, { level, readSeq })) continue;
        if (isLoud(message)) return { last: message, isLoud: true };
        last ??= message;
      }
    }
    return last && { last, isLoud: false };
  }

  /**
   * Pages of messages since `away` that may be unread, the newest first: the last ones of the conversation, then earlier ones
   * that mention the person. An edited mention counts as new, because nothing records which edit has added it.
   */
  private async *changed(accountId: string, conversation: Conversation, away: Time) {
    const { id, headSeq, readSeq, group } = conversation;
    const news = group?.threadCounts?.news;
    const read = async (seqs: readonly number[]) => (await this.views.read(accountId, id, seqs)) ?? [];
    const first = Math.max(news?.threadCount ? 0 : readSeq, headSeq - mostRead);
    let to = headSeq;
    while (to > first) {
      const seqs = Array.from({ length: Math.min(together, to - first) }, (_, i) => to - i);
      const messages = await read(seqs);
      const old = messages.find(({ createTime }) => createTime <= away);
      to = old?.seq ?? to - seqs.length;
      yield messages.filter(({ seq }) => seq > to);
      if (old) break;
    }
    if (!hasMentions(conversation)) return;
    const called = await this.mentionsIn(accountId, id, (news?.mentionCount ? 0 : readSeq) + 1, to + 1);
    for (let at = 0; at < called.length; at += together) {
      const messages = await read(called.slice(at, at + together));
      yield messages.filter(({ createTime, editTime = createTime }) => editTime > away);
    }
  }

  /** Numbers of the last messages with from <= seq < to that mention the person or everybody, the newest first. */
  private async mentionsIn(accountId: string, id: string, from: number, to: number): Promise<number[]> {
    if (from >= to) return [];
    const { store } = this.context;
    const about = await store.read(await this.accesses.requests(accountId, id));
    const access = this.accesses.decode(accountId, id, about.results);
    if (!access) return [];
    const { results } = await store.read(
      [access.self, 0].map((one) => ({ ...mentionRange(id, one, from, to), limit: mostRead, reverse: true })),
    );
    const own = results
      .flat()
      .filter(({ value }) => mentionsMember(tables.mention.decode(value), access.self));
    const seqs = new Set(own.map(({ key }) => decodeKey(key)[4] as number));
    return [...seqs].sort((a, b) => b - a);
  }

  /** The threads in which these messages are answers, by their roots. */
  private async threadsOf(accountId: string, conversationId: string, messages: readonly Message[]) {
    const seqs = messages.flatMap(({ threadSeq }) => threadSeq ?? []);
    const read = async () => this.threads.get({ accountId, sessionId: '' }, { conversationId, seqs });
    const found = seqs.length === 0 ? [] : await read().catch(unlessLeft);
    return new Map(found.map((thread) => [thread.seq, thread]));
  }

  private async describe(
    { title, group }: Conversation,
    count: number,
    message: Message,
    withText: boolean,
  ): Promise<Unread> {
    const sender = await senderName(this.profiles, message);
    const text = withTitle(
      message.title,
      message.withoutText ? '' : firstWords(message.text, longest),
      longest,
    );
    const summary = summaryOf(message, (words) => firstWords(words, longest));
    return {
      ...{ name: group ? title : sender, isGroup: group !== undefined, count },
      ...(withText && { last: { sender, text, summary } }),
    };
  }
}

/** Whether an unread message or answer mentions the person. */
function hasMentions({ group }: Conversation): boolean {
  return (group?.mentionCount ?? 0) + (group?.threadCounts?.news.mentionCount ?? 0) > 0;
}

/** No count includes keyword hits: any unread message of a group that is not muted can be one. */
function mayHaveHits(conversation: Conversation, now: Time): boolean {
  const { group, unreadCount } = conversation;
  return group !== undefined && unreadCount > 0 && notificationLevel(conversation, now) !== 'none';
}

function unlessLeft(error: unknown): [] {
  if (isRefusal(error, 'CONVERSATION_NOT_FOUND')) return [];
  throw error;
}

function isFilled(list: readonly unknown[]): boolean {
  return list.length > 0;
}
