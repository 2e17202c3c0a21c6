import type { Folder } from '../../model/folder.js';
import { isInConversation, threadCountsOf } from '../../model/threads.js';
import { hasLostUrgency, type OutboxEntry } from '../outbox/outbox-entry.js';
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
  /** While the last message is an event, such as someone joining: `activity` before the events, if this device saw it. */
  readonly activityBeforeEvents?: Time;
  /** The last message in the outbox for this conversation. */
  readonly pending?: OutboxEntry;
  /** The message that somebody has put the user into the group, until the user has read it. */
  readonly added?: Message;
  /** What is unread in the threads that the user follows. Only with threads, in conversations that have had one. */
  readonly threadNews?: ThreadNews;
};

/** If more messages overtake a page, it is requested again. */
const maxArrivals = 200;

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
  /** The latest messages of outdated conversations, for a page that they overtake. */
  private readonly arrivals = new Map<string, readonly Message[]>();
  /** The number of the mark at which each conversation was read. What was requested earlier is ignored. */
  private readonly takenMarks = new Map<string, number>();
  /** The number of the mark at which a conversation changed while it was not in the list. */
  private readonly unlistedMarks = new Map<string, number>();
  /** Groups that the user has left. A page that was requested before does not bring them back. */
  private readonly left = new Set<string>();
  /** Conversations as they were at an earlier time. They are shown until the servers' list replaces them. */
  private readonly old = new Set<string>();
  /** The number of the mark at which the news of a group's threads were told last, by id. */
  private readonly newsMarks = new Map<string, number>();
  private readonly estimates = new Set<string>();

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
      if (!known || hasLostUrgency(pending)) continue;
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

  /** Ids of the conversations whose counts a server has estimated. */
  get estimated(): ReadonlySet<string> {
    return this.estimates;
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
    this.arrivals.clear();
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
      this.unwant(id);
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
    if (known && this.endsMark(message)) known = this.unmark(known);
    if (!known) {
      this.want(message.conversationId);
      return;
    }
    if (this.old.has(known.id)) this.want(known.id);
    if (message.seq <= known.headSeq) return;
    if (this.missing.has(known.id))
      this.arrivals.set(known.id, [...(this.arrivals.get(known.id) ?? []), message].slice(-maxArrivals));
    this.put({ ...this.after(known, message), activity: Math.max(known.activity, message.createTime) });
    if (needsLoading(known, message)) this.want(known.id);
  }

  apply(event: ChatEvent): void {
    switch (event.type) {
      case 'message':
        this.add(event.message);
        break;
      case 'messageChanged':
        this.noteChange(event.message.conversationId);
        this.change(event.message);
        break;
      case 'messageMarked':
        break;
      case 'read':
        this.noteChange(event.conversationId);
        this.read(event.conversationId, event.readSeq);
        break;
      case 'conversation':
        this.left.delete(event.conversation.id);
        this.take(event.conversation, event.conversation.lastMessage?.createTime ?? 0);
        break;
      case 'messageDeleted':
        this.noteChange(event.conversationId);
        this.delete(event.conversationId, event.seqs, event.forEveryone);
        break;
      case 'accountDeleted':
        this.noteChange(event.conversationId);
        this.closeFor(event.conversationId, event.accountId);
        break;
      case 'conversationLeft':
        this.drop(event.conversationId);
        this.unwant(event.conversationId);
        this.left.add(event.conversationId);
        break;
      case 'blocksChanged':
        this.wantAll();
        break;
      case 'resync':
        break;
    }
  }

  private endsMark({ senderId, event }: Message): boolean {
    return senderId === this.accountId && !event;
  }

  private isShown(message: Message): boolean {
    return !this.newsIn || isInConversation(message);
  }

  private after<T extends Conversation>(conversation: T, message: Message): T {
    const isHeard =
      message.senderId !== this.accountId && !this.isBlocked(message.senderId) && this.isShown(message);
    const isNews = isHeard && message.seq > conversation.readSeq && isCounted(message);
    const unreadCount = conversation.unreadCount + (isNews ? 1 : 0);
    const unmarked = conversation.markedUnread && this.endsMark(message) && { markedUnread: false };
    const changed = { ...conversation, ...unmarked, headSeq: message.seq, lastMessage: message, unreadCount };
    return withMessage(changed, message, isHeard ? this.accountId : undefined);
  }

  /** Adds the messages that have overtaken a page, if all are known. In a busy group, every page is overtaken. */
  private withArrivals(fetched: Conversation): Conversation {
    const known = this.all.get(fetched.id);
    const later = this.arrivals.get(fetched.id)?.filter(({ seq }) => seq > fetched.headSeq) ?? [];
    if (later.length === 0 || known?.headSeq !== fetched.headSeq + later.length) return fetched;
    // The last message may have changed since it arrived.
    return { ...later.reduce((one, next) => this.after(one, next), fetched), lastMessage: known.lastMessage };
  }

  /** A page that is on its way may be older. */
  private noteChange(id: string): void {
    if (!this.has(id)) this.unlistedMarks.set(id, (this.marks += 1));
  }

  private unwant(id: string): void {
    this.missing.delete(id);
    this.arrivals.delete(id);
  }

  private drop(id: string): void {
    this.takenMarks.delete(id);
    this.newsMarks.delete(id);
    this.estimates.delete(id);
    this.all.delete(id);
    this.old.delete(id);
  }

  private put(conversation: ListedConversation): void {
    const { added: before, activityBeforeEvents: _, ...plain } = conversation;
    const told = { ...plain, ...beforeEvents(this.all.get(plain.id), plain) };
    const news = threadCountsOf(told)?.news;
    const rest = news && this.newsIn ? { ...told, threadNews: this.newsIn(told.id, news) } : told;
    const { id, lastMessage: last, readSeq } = rest;
    if (rest.estimated) this.estimates.add(id);
    else this.estimates.delete(id);
    // Other messages may have followed it.
    const added = last && isAddition(last, this.accountId) ? last : before;
    this.all.set(id, added && added.seq > readSeq ? { ...rest, added } : rest);
  }

  /** `pageMark`: undefined for an event. */
  private take(told: Conversation, activity: Time, pageMark?: number): void {
    const mark = pageMark ?? (this.marks += 1);
    if (this.has(told.id) && (this.takenMarks.get(told.id) ?? 0) > mark) return;
    const isOvertaken = (this.newsMarks.get(told.id) ?? 0) > mark;
    const news = isOvertaken ? threadCountsOf(this.all.get(told.id) ?? {})?.news : undefined;
    const fetched = this.withArrivals(
      withCursorAtMark(this.newsIn ? withNews(withoutThreadReplies(told), news) : told),
    );
    const before = this.all.get(fetched.id);
    let known = this.old.delete(fetched.id) ? undefined : before;
    const newMarks = (fetched.markVersion ?? 0) - (before?.markVersion ?? 0);
    // The page was read before the last mark.
    if (known && newMarks < 0) return;
    this.takenMarks.set(fetched.id, mark);
    if (before && newMarks > 0 && fetched.unreadFromSeq) {
      this.onMarked?.(fetched.id, known !== undefined);
      known &&= { ...known, readSeq: fetched.readSeq };
      if (before.headSeq > fetched.headSeq) this.want(fetched.id);
    }
    const isNewer = (this.missing.get(fetched.id) ?? 0) <= mark;
    if (!known) {
      if (isNewer) this.unwant(fetched.id);
      if ((this.unlistedMarks.get(fetched.id) ?? 0) > mark) this.want(fetched.id);
      this.unlistedMarks.delete(fetched.id);
      this.put({ ...fetched, activity });
      return;
    }
    const isWanted = this.missing.has(fetched.id);
    // Such a page is right even with a lower head, which a block can cause.
    const isCurrent = pageMark !== undefined && isWanted && isNewer && !this.arrivals.has(fetched.id);
    // Events can be newer than the fetched page, and the local read cursor can be ahead of the servers'.
    const ahead = known.headSeq > fetched.headSeq && !isCurrent;
    this.unwant(fetched.id);
    if (isWanted && (ahead || !isNewer)) this.want(fetched.id);
    const { headSeq, lastMessage } = ahead ? known : fetched;
    const unreadCount = ahead ? known.unreadCount : unreadIn(known, fetched);
    const { section, sectionTime = 0 } = known;
    this.put({
      ...fetched,
      ...(section && sectionTime > (fetched.sectionTime ?? 0) && { section, sectionTime }),
      ...combined(fetched, known, { ahead, unreadCount }),
      ...(ahead && known.estimated && { estimated: true }),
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
    const mayCount = known.unreadCount > 0 || this.missing.has(id);
    if (mayCount && seqs.some((seq) => seq > known.readSeq)) this.want(id);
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

/** Nothing if messages may have been missed between the two states of a conversation. */
function beforeEvents(
  known: ListedConversation | undefined,
  { lastMessage, headSeq, activity }: ListedConversation,
): Pick<ListedConversation, 'activityBeforeEvents'> {
  if (!known || !lastMessage?.event || headSeq > known.headSeq + 1) return {};
  const time = known.activityBeforeEvents ?? known.activity;
  return time < activity ? { activityBeforeEvents: time } : {};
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
