import type { Folder } from '../../model/folder.js';
import { isInConversation } from '../../model/threads.js';
import type { OutboxEntry } from '../outbox/outbox-entry.js';
import { isWith } from '../rules/conversation-names.js';
import {
  combined,
  isAddition,
  isCounted,
  needsLoading,
  withMessage,
  withNews,
  withoutThreadReplies,
} from '../rules/group-changes.js';
import { asDeleted, withoutSender } from '../rules/message-changes.js';
import { withCursorAtMark } from '../rules/unread.js';
import type { ChatEvent, Conversation, Message, ThreadNews, Time } from '../types.js';

export type ListedConversation = Conversation & {
  /** Time of the last message, as far as known. The list is sorted by it, latest first. */
  readonly activity: Time;
  /** The last message in the outbox for this conversation. */
  readonly pending?: OutboxEntry;
  /** The message that somebody has put the user into the group, until the user has read it. */
  readonly added?: Message;
  /** What is unread in the threads that the user follows. Only with threads, in groups that have had one. */
  readonly threadNews?: ThreadNews;
};

/**
 * The latest conversations, which events keep up to date. Some changes need data that events do not contain: a
 * conversation that is not in the list yet, or the unread count after a cursor has moved. Then the list is `stale`, and
 * `ListLoader` loads it again from its top down to the conversations concerned.
 */
export class ConversationList {
  folders: readonly Folder[] | undefined;
  private readonly all = new Map<string, ListedConversation>();
  /** Ids of missing and outdated conversations, with the number of the last mark. */
  private readonly missing = new Map<string, number>();
  private marks = 0;
  /** Conversations whose count lacks messages. Only a page that no message has overtaken corrects it. */
  private readonly undercounted = new Set<string>();
  /** Groups that the user has left. A page that was requested before does not bring them back. */
  private readonly left = new Set<string>();
  /** Conversations as they were at an earlier time. They are shown until the servers' list replaces them. */
  private readonly old = new Set<string>();
  /** The number of the mark at which the news of a group's threads were told last, by id. */
  private readonly newsMarks = new Map<string, number>();

  constructor(
    private readonly accountId: string,
    /** Whether the user blocks somebody. */
    private readonly isBlocked: (accountId: string) => boolean = () => false,
    /** For clients that show threads: takes what was read here from the news of a group. */
    private readonly newsIn?: (id: string, news: ThreadNews) => ThreadNews,
    /** Called for a new mark from a message. `isLive`: the conversation was up to date before. */
    private readonly onMarked?: (id: string, isLive: boolean) => void,
  ) {}

  /** In the order of `inListOrder`. The outbox's `entries` count as activity. */
  sorted(entries: readonly OutboxEntry[] = []): ListedConversation[] {
    const all = new Map(this.all);
    for (const pending of entries) {
      const { conversationId: id, username = '' } = pending.target;
      const known = id === undefined ? this.with(username) : this.all.get(id);
      if (!known) continue;
      const activity = pending.state === 'refused' ? 0 : pending.addTime;
      all.set(known.id, { ...known, activity: Math.max(known.activity, activity), pending });
    }
    return [...all.values()].sort(inListOrder);
  }

  get(id: string): ListedConversation | undefined {
    return this.all.get(id);
  }

  /** Whether a conversation is in the list, and not only from an earlier time. */
  has(id: string): boolean {
    return this.all.has(id) && !this.old.has(id);
  }

  /** Whether there are conversations from an earlier time. */
  get hasOld(): boolean {
    return this.old.size > 0;
  }

  /** The direct conversation with a person. */
  with(username: string): ListedConversation | undefined {
    return [...this.all.values()].find((conversation) => isWith(conversation, username));
  }

  get stale(): boolean {
    return this.missing.size > 0;
  }

  /** The number of the last mark. Data requested now makes up for this mark and all earlier ones. */
  get lastMark(): number {
    return this.marks;
  }

  /** Whether a conversation was marked as missing or outdated after a certain mark. */
  isStaleSince(mark: number): boolean {
    return [...this.missing.values()].some((one) => one <= mark);
  }

  /** Shows conversations as this device has kept them, until the servers' list replaces them. */
  restore(kept: readonly ListedConversation[]): void {
    for (const conversation of kept) this.all.set(conversation.id, conversation);
    this.age();
  }

  /** Like `restore`, for those that are not in the list. The others stay as they are. */
  addOld(conversations: readonly ListedConversation[]): void {
    for (const conversation of conversations) {
      if (this.all.has(conversation.id) || this.left.has(conversation.id)) continue;
      this.all.set(conversation.id, conversation);
      this.old.add(conversation.id);
    }
  }

  /** Nothing is up to date any more. The conversations are shown until the servers' list replaces them. */
  age(): void {
    this.missing.clear();
    this.left.clear();
    for (const id of this.all.keys()) this.old.add(id);
  }

  /** Forgets the message numbers, which a rewind has made meaningless. */
  rewind(): void {
    for (const { added: _, markVersion: _version, unreadFromSeq: _from, ...known } of this.all.values())
      this.all.set(known.id, { ...known, headSeq: 0, readSeq: 0, unreadCount: 0, lastMessage: undefined });
  }

  /** Removes old conversations that the beginning of the servers' list does not contain, except for wanted ones. */
  dropOld(): void {
    for (const id of this.old) if (!this.missing.has(id)) this.drop(id);
  }

  /**
   * Adds a page of the servers' list. Newer information from events is kept. `mark`: value of `lastMark` when
   * the page was requested.
   */
  merge(page: readonly Conversation[], mark = this.marks): void {
    // Pinned conversations come first, so their times say nothing about the others.
    const times = page.map((one) => (one.section === 'pinned' ? undefined : one.lastMessage?.createTime));
    // Without a last message, a conversation has no time. It gets that of the previous one, or else of the next one.
    let activity = times.find((time) => time !== undefined) ?? 0;
    page.forEach((conversation, i) => {
      activity = times[i] ?? activity;
      if (!this.left.has(conversation.id))
        this.take(conversation, conversation.lastMessage?.createTime ?? activity, mark);
    });
  }

  /** Marks a conversation as missing or outdated. */
  want(id: string): void {
    this.marks += 1;
    this.missing.set(id, this.marks);
  }

  /** Marks all conversations as outdated. */
  wantAll(): void {
    for (const id of this.all.keys()) this.want(id);
  }

  /** Ids of the missing and outdated conversations. */
  wanted(): readonly string[] {
    return [...this.missing.keys()];
  }

  /**
   * Gives up on conversations that the complete list does not contain. `mark`: value of `lastMark` when the
   * list was requested.
   */
  giveUp(mark: number): void {
    for (const [id, one] of this.missing) {
      if (one > mark) continue;
      this.missing.delete(id);
      if (this.old.has(id)) this.drop(id);
    }
  }

  /** Moves the read cursor before the servers do. */
  readHere(id: string, readSeq: number): void {
    const known = this.all.get(id);
    if (!known || readSeq <= known.readSeq) return;
    const isAll = readSeq >= known.headSeq;
    this.put({
      ...known,
      readSeq,
      unreadCount: isAll ? 0 : known.unreadCount,
      ...(known.group && isAll && { group: { ...known.group, mentionCount: 0 } }),
      ...(known.markedUnread && { markedUnread: false }),
    });
  }

  /** The news of a group's threads have changed. Undefined: only what was read here has. */
  setNews(id: string, news: ThreadNews | undefined): void {
    if (news) this.newsMarks.set(id, (this.marks += 1));
    const known = this.all.get(id);
    // A page that is on its way may be older.
    if (news && !this.has(id)) this.want(id);
    if (known) this.put(withNews(known, news));
  }

  /** Removes the mark as unread, because the user has read or answered the conversation. */
  unmark(known: ListedConversation): ListedConversation {
    if (!known.markedUnread) return known;
    const read = { ...known, markedUnread: false };
    this.put(read);
    return read;
  }

  /** Adds a stored message, from an event or from the answer to a send. */
  add(message: Message): void {
    let known = this.all.get(message.conversationId);
    if (known && message.senderId === this.accountId && !message.event) known = this.unmark(known);
    if (!known) {
      this.want(message.conversationId);
      return;
    }
    if (this.old.has(known.id)) this.want(known.id);
    if (message.seq <= known.headSeq) return;
    if (message.seq > known.headSeq + 1 && this.missing.has(known.id)) this.undercounted.add(known.id);
    const isHeard =
      message.senderId !== this.accountId && !this.isBlocked(message.senderId) && this.isShown(message);
    const isNews = isHeard && message.seq > known.readSeq && isCounted(message);
    const changed = {
      ...known,
      headSeq: message.seq,
      lastMessage: message,
      unreadCount: known.unreadCount + (isNews ? 1 : 0),
      activity: Math.max(known.activity, message.createTime),
    };
    this.put(withMessage(changed, message, isHeard ? this.accountId : undefined));
    if (needsLoading(known, message) || this.undercounted.has(known.id)) this.want(known.id);
  }

  apply(event: ChatEvent): void {
    switch (event.type) {
      case 'message':
        this.add(event.message);
        break;
      case 'messageChanged':
        this.change(event.message);
        break;
      case 'messageMarked':
        break;
      case 'read':
        this.read(event.conversationId, event.readSeq);
        break;
      case 'conversation':
        this.left.delete(event.conversation.id);
        this.take(event.conversation, event.conversation.lastMessage?.createTime ?? 0, this.marks);
        break;
      case 'messageDeleted':
        this.delete(event.conversationId, event.seqs, event.forEveryone);
        break;
      case 'accountDeleted':
        this.closeFor(event.conversationId, event.accountId);
        break;
      case 'conversationLeft':
        this.drop(event.conversationId);
        this.missing.delete(event.conversationId);
        this.left.add(event.conversationId);
        break;
      case 'blocksChanged':
        this.wantAll();
        break;
      case 'resync':
        break;
    }
  }

  private isShown(message: Message): boolean {
    return !this.newsIn || isInConversation(message);
  }

  private drop(id: string): void {
    this.newsMarks.delete(id);
    this.all.delete(id);
    this.old.delete(id);
  }

  private put(conversation: ListedConversation): void {
    const { added: before, ...told } = conversation;
    const news = told.group?.threadCounts?.news;
    const rest = news && this.newsIn ? { ...told, threadNews: this.newsIn(told.id, news) } : told;
    const { id, lastMessage: last, readSeq } = rest;
    // Other messages may have followed it.
    const added = last && isAddition(last, this.accountId) ? last : before;
    this.all.set(id, added && added.seq > readSeq ? { ...rest, added } : rest);
  }

  private take(told: Conversation, activity: Time, mark: number): void {
    const isOvertaken = (this.newsMarks.get(told.id) ?? 0) > mark;
    const news = isOvertaken ? this.all.get(told.id)?.group?.threadCounts?.news : undefined;
    const fetched = withCursorAtMark(this.newsIn ? withNews(withoutThreadReplies(told), news) : told);
    const before = this.all.get(fetched.id);
    let known = this.old.delete(fetched.id) ? undefined : before;
    const newMarks = (fetched.markVersion ?? 0) - (before?.markVersion ?? 0);
    // The page was read before the last mark.
    if (known && newMarks < 0) return;
    if (before && newMarks > 0 && fetched.unreadFromSeq) {
      this.onMarked?.(fetched.id, known !== undefined);
      known &&= { ...known, readSeq: fetched.readSeq };
      if (before.headSeq > fetched.headSeq) this.want(fetched.id);
    }
    const isNewer = (this.missing.get(fetched.id) ?? 0) <= mark;
    if (!known || known.headSeq <= fetched.headSeq) this.undercounted.delete(fetched.id);
    if (!known) {
      if (isNewer) this.missing.delete(fetched.id);
      this.put({ ...fetched, activity });
      return;
    }
    // Events can be newer than the fetched page, and the local read cursor can be ahead of the servers'.
    const ahead = known.headSeq > fetched.headSeq;
    if (!ahead && isNewer) this.missing.delete(fetched.id);
    const { headSeq, lastMessage } = ahead ? known : fetched;
    const unreadCount = ahead ? known.unreadCount : unreadIn(known, fetched);
    const { section, sectionTime = 0 } = known;
    this.put({
      ...fetched,
      ...(section && sectionTime > (fetched.sectionTime ?? 0) && { section, sectionTime }),
      ...combined(fetched, known, { ahead, unreadCount }),
      headSeq,
      lastMessage,
      readSeq: Math.max(known.readSeq, fetched.readSeq),
      unreadCount,
      activity: Math.max(known.activity, activity),
      ...(known.added && { added: known.added }),
    });
  }

  private change(message: Message): void {
    const known = this.all.get(message.conversationId);
    if (!known) return;
    if (known.lastMessage?.seq === message.seq) this.put({ ...known, lastMessage: message });
    // The event does not say whom the old text mentioned, so the number of mentions is unknown.
    if (known.group && message.seq > known.readSeq) this.want(known.id);
  }

  /** The read cursor has moved on the servers. Only they know how many messages after it are unread. */
  private read(id: string, readSeq: number): void {
    // While there is a mark, `conversation` events tell how far the user has read.
    if (this.all.get(id)?.unreadFromSeq) return;
    this.readHere(id, readSeq);
    const known = this.all.get(id);
    if (known && readSeq >= known.readSeq && readSeq < known.headSeq) this.want(id);
  }

  private delete(id: string, seqs: readonly number[], forEveryone: boolean): void {
    const known = this.all.get(id);
    if (!known) return;
    const { lastMessage } = known;
    if (lastMessage && seqs.includes(lastMessage.seq)) {
      const gone = forEveryone ? asDeleted(lastMessage) : undefined;
      this.put({ ...known, lastMessage: gone });
    }
    // The event does not say who sent these messages, so the unread count is unknown.
    if (known.unreadCount > 0 && seqs.some((seq) => seq > known.readSeq)) this.want(id);
  }

  private closeFor(id: string, accountId: string): void {
    const known = this.all.get(id);
    if (!known) return;
    const members = known.members.map((member) =>
      member.accountId === accountId ? { ...member, username: '', deleted: true } : member,
    );
    const { lastMessage } = known;
    this.put({
      ...known,
      members,
      title: accountId === this.accountId ? known.title : '',
      closed: true,
      lastMessage: lastMessage && withoutSender(lastMessage, accountId),
    });
  }
}

/** Compares for the list: pinned ones in the order of their pinning, then latest activity first. */
export function inListOrder(a: ListedConversation, b: ListedConversation): number {
  return pinTime(a) - pinTime(b) || b.activity - a.activity || (a.id < b.id ? -1 : 1);
}

/** Later than any time if the conversation is not pinned. */
function pinTime({ section, sectionTime = 0 }: Conversation): Time {
  return section === 'pinned' ? sectionTime : Number.MAX_SAFE_INTEGER;
}

/** Unread messages after the local cursor. An estimate until the servers have that cursor, too. */
function unreadIn(known: Conversation, fetched: Conversation): number {
  if (known.readSeq <= fetched.readSeq) return fetched.unreadCount;
  if (known.readSeq >= fetched.headSeq) return 0;
  return Math.min(fetched.unreadCount, known.unreadCount + fetched.headSeq - known.headSeq);
}
