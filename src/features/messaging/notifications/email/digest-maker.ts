import { decodeBlocked } from '../../../../chat/blocking/ignored-senders.js';
import type { Core } from '../../../../chat/chat-host.js';
import type { Conversation, Message, Time } from '../../../../chat/context/types.js';
import { conversationPages } from '../../../../chat/conversations/conversation-pages.js';
import { isRefusal } from '../../../../chat/errors/chat-error.js';
import type { KeywordMatcher } from '../../../../chat/keywords/keyword-matcher.js';
import { decodeKeywords } from '../../../../chat/keywords/keyword-store.js';
import { mentionsMember } from '../../../../chat/message-log/mention-rows.js';
import { read } from '../../../../chat/store-access/read-rows.js';
import { tables } from '../../../../chat/tables/tables.js';
import { isEncryptedDirect } from '../../../../model/content/encryption.js';
import { firstWords } from '../../../../model/markup/plain-text.js';
import { notificationLevel } from '../../../../model/notification-level.js';
import { quietEnd } from '../../../../model/quiet/quiet-end.js';
import { quietEffect } from '../../../../model/quiet/quiet-hours.js';
import { threadCountsOf } from '../../../../model/threads.js';
import { countedWithThreads, shouldNotify } from '../content/reply-alerts.js';
import { mentionNames } from '../content/mention-names.js';
import { senderName } from '../content/sender-name.js';
import { summaryOf } from '../content/summary-of.js';
import { withTitle } from '../content/with-title.js';
import { quietRules } from '../quiet-hours/quiet-periods.js';
import { neverQuiet, quietTables } from '../quiet-hours/quiet-tables.js';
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
    private readonly core: Pick<
      Core,
      'context' | 'accesses' | 'conversations' | 'views' | 'profiles' | 'threads'
    >,
  ) {}

  /**
   * Conversations with an unread message since `away`, the latest first. None in quiet hours, unless a message comes through:
   * the letter follows when they are over.
   */
  async since(accountId: string, away: Time, withText: boolean): Promise<DigestContent> {
    const { now } = this.core.context;
    const { blocked, keywords, rules, username } = await this.wishesOf(accountId);
    const mayCome = rules.mentions || [rules.people, rules.words, rules.conversations].some(isFilled);
    if (quietEnd(rules, now()) !== undefined && !mayCome) return nothing;
    const isLoud = (message: Message) =>
      quietEnd(rules, now(), message.conversationId) === undefined ||
      quietEffect(rules, message, { username, now: now() }) === 'through';
    const listed: Unread[] = [];
    let others = 0;
    let isDue = false;
    for await (const page of conversationPages(this.core.conversations, { accountId, sessionId: '' })) {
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
    const { store, now } = this.core.context;
    const [blocks, quiet, profile, keywords] = await read(store, [
      tables.block.range(accountId),
      quietTables.quiet.at(accountId),
      tables.profile.at(accountId),
      tables.keywords.at(accountId),
    ]);
    return {
      blocked: decodeBlocked(blocks),
      keywords: decodeKeywords(keywords),
      rules: quietRules(quiet?.record ?? neverQuiet, now(), now()),
      username: profile?.record.username ?? '',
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
    const level = notificationLevel(conversation, this.core.context.now());
    let last: Message | undefined;
    for await (const messages of this.changed(accountId, conversation, away)) {
      const threads = await this.threadsOf(accountId, id, messages);
      for (const message of messages) {
        const { senderId, deleted, event, mentions = [] } = message;
        if (senderId === accountId || deleted || event || blocked.has(senderId)) continue;
        const isCalled = mentions.some((one) => one.everyone || one.accountId === accountId);
        const { seq, threadSeq, alsoToGroup = false } = message;
        const thread = threadSeq === undefined ? undefined : (threads.get(threadSeq) ?? unfollowed);
        const hasKeyword = conversation.group !== undefined && keywords.find(id, message) !== undefined;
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
    const { id, headSeq, readSeq } = conversation;
    const news = threadCountsOf(conversation)?.news;
    const view = async (seqs: readonly number[]) => (await this.core.views.read(accountId, id, seqs)) ?? [];
    const first = Math.max(news?.threadCount ? 0 : readSeq, headSeq - mostRead);
    let to = headSeq;
    while (to > first) {
      const seqs = Array.from({ length: Math.min(together, to - first) }, (_, i) => to - i);
      const messages = await view(seqs);
      const old = messages.find(({ createTime }) => createTime <= away);
      to = old?.seq ?? to - seqs.length;
      yield messages.filter(({ seq }) => seq > to);
      if (old) break;
    }
    if (!hasMentions(conversation)) return;
    const called = await this.mentionsIn(accountId, id, (news?.mentionCount ? 0 : readSeq) + 1, to + 1);
    for (let at = 0; at < called.length; at += together) {
      const messages = await view(called.slice(at, at + together));
      yield messages.filter(({ createTime, editTime = createTime }) => editTime > away);
    }
  }

  /** Numbers of the last messages with from <= seq < to that mention the person or everybody, the newest first. */
  private async mentionsIn(accountId: string, id: string, from: number, to: number): Promise<number[]> {
    if (from >= to) return [];
    const { access } = await this.core.accesses.find(accountId, id);
    if (!access) return [];
    const ranges = [access.self, 0].map((one) =>
      tables.mention.between([id, one, from], [id, one, to]).last(mostRead),
    );
    const rows = (await read(this.core.context.store, ranges)).flat();
    const own = rows.filter(({ record }) => mentionsMember(record, access.self));
    const seqs = new Set(own.map(({ parts: [, , seq] }) => seq));
    return [...seqs].sort((a, b) => b - a);
  }

  /** The threads in which these messages are answers, by their roots. */
  private async threadsOf(accountId: string, conversationId: string, messages: readonly Message[]) {
    const seqs = messages.flatMap(({ threadSeq }) => threadSeq ?? []);
    const get = async () => this.core.threads.get({ accountId, sessionId: '' }, { conversationId, seqs });
    const found = seqs.length === 0 ? [] : await get().catch(unlessLeft);
    return new Map(found.map((thread) => [thread.seq, thread]));
  }

  private async describe(
    { id, title, group }: Conversation,
    count: number,
    message: Message,
    withText: boolean,
  ): Promise<Unread> {
    const sender = await senderName(this.core.profiles, message);
    const names = await mentionNames(message, async (person) => senderName(this.core.profiles, person));
    const text = withTitle(
      message.title,
      message.withoutText ? '' : firstWords(message.text, longest, names),
      longest,
    );
    const summary = summaryOf(message, (words) => firstWords(words, longest));
    const isGroup = group !== undefined && !isEncryptedDirect(id);
    return {
      name: isGroup ? title : sender,
      isGroup,
      count,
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
