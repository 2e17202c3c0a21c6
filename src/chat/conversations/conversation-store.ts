import { onlyGroupOf, reaches } from '../context/reach.js';
import type { ChatContext } from '../context/chat-context.js';
import { checkConversationId, isGroupId } from '../context/ids.js';
import type {
  Caller,
  Conversation,
  Notifications,
  ConversationPage,
  Section,
  Target,
} from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import type { Accesses } from '../membership/access.js';
import { entryAt } from '../membership/conversation-entries.js';
import type { DirectConversations } from '../membership/direct-conversations.js';
import { readableBy } from '../membership/direct-heads.js';
import { readDirectOf } from '../membership/direct-records.js';
import { ownDirect } from '../membership/own-directs.js';
import { movedTo, type Sectioned } from '../membership/sections.js';
import {
  countedAfter,
  endedMark,
  markPoint,
  unreadFromAfter,
  type MarkedFrom,
} from '../membership/unread-marks.js';
import { Pagination } from '../pagination/pagination.js';
import { callerProfile, transactAs } from '../people/account-lookup.js';
import { readRow } from '../store-access/read-rows.js';
import { readIn } from '../tables/group-tables.js';
import { isReadable, readableUpTo } from '../tables/readable-ranges.js';
import { tables, type EntryRecord } from '../tables/tables.js';
import { transact } from '../store-access/transaction.js';
import type { ThreadReaders } from '../threads/thread-readers.js';
import { readNews } from '../threads/thread-scans.js';
import { cursorAt } from '../unread/direct-cursor.js';
import type { ListRequest, MarkReadRequest } from './conversations.js';
import type { DirectViews } from './direct-views.js';
import type { GroupHandles } from './group-handles.js';
import type { GroupViews } from './group-views.js';
import type { ListOrders } from './list-orders.js';
import type { OwnConversation } from './list-reader.js';
import { markAllRead } from './mark-all-read.js';

type EntryFields = Partial<
  Pick<EntryRecord, 'notifications' | 'notificationsUntil' | 'marked' | 'markedAt'> & Sectioned & MarkedFrom
>;

export class ConversationStore {
  constructor(
    private readonly context: ChatContext,
    private readonly directory: DirectConversations,
    private readonly accesses: Accesses,
    private readonly handles: GroupHandles,
    private readonly direct: DirectViews,
    private readonly groups: GroupViews,
    private readonly threads: ThreadReaders,
    private readonly orders: ListOrders,
  ) {}

  async list(caller: Caller, request: ListRequest): Promise<ConversationPage> {
    const { kinds = ['direct'], pinnedFirst = false } = request;
    const query = ['conversations', caller.accountId, ...kinds.filter((kind) => kind !== 'direct')];
    const pagination = new Pagination(query, request, ['number', 'text']);
    const [time, id] = pagination.position ?? [];
    const after = time === undefined || id === undefined ? undefined : { time, id };
    const [, { conversations, ranks, next, moreArchived }] = await Promise.all([
      callerProfile(this.context.store, caller.accountId),
      this.orders.page(
        { accountId: caller.accountId, kinds, pinnedFirst, onlyGroup: onlyGroupOf(caller) },
        after,
        pagination.size,
      ),
    ]);
    const page = pagination.begin<Conversation>();
    await page.fill(conversations, async (some) => this.show(caller.accountId, some));
    const count = page.isFull
      ? ranks.findIndex((rank) => rank.id === page.items.at(-1)?.id) + 1
      : ranks.length;
    const end = page.isFull ? ranks[count - 1] : next;
    return {
      items: page.items,
      nextPageToken: end ? pagination.tokenAt([end.time, end.id]) : '',
      ...((moreArchived || ranks.slice(count).some(({ archived }) => archived)) && { moreArchived: true }),
    };
  }

  /**
   * `handle`: of a group that the caller is a member of. `unopened`: also returns the conversation with a person before its
   * first message.
   */
  async get(
    caller: Caller,
    target: Target | { readonly handle: string } | undefined,
    { unopened = false }: { readonly unopened?: boolean } = {},
  ): Promise<Conversation> {
    const { conversationId: id, peerId } =
      target && 'handle' in target
        ? { conversationId: await this.handles.require(target.handle), peerId: undefined }
        : await this.directory.resolve(caller, target);
    const found = await this.find(caller, id);
    if (found) return found;
    if (unopened && peerId !== undefined) return this.direct.unopened(caller.accountId, id, peerId);
    await callerProfile(this.context.store, caller.accountId);
    if (isGroupId(id) && (await this.handles.isPublicTo(caller, id))) throw new ChatError('GROUP_NOT_JOINED');
    throw new ChatError(target && 'handle' in target ? 'GROUP_NOT_FOUND' : 'CONVERSATION_NOT_FOUND');
  }

  /** Undefined when the caller is not in the conversation. */
  async find(caller: Caller, id: string): Promise<Conversation | undefined> {
    if (!reaches(caller, id)) return undefined;
    const { accountId } = caller;
    const { store } = this.context;
    if (isGroupId(id)) {
      const { access } = await this.accesses.find(accountId, id);
      const entry = await readRow(store, tables.groupEntry.at(accountId, id));
      if (access?.kind !== 'group' || !entry) return undefined;
      const own = { id, access, entry: entry.record, revision: entry.revision };
      return (await this.groups.show(accountId, [own]))[0];
    }
    // An entry that is newer than the head would subtract messages that the head lacks.
    const entry = await readRow(store, tables.entry.at(accountId, id));
    const state = await readDirectOf(store, id, accountId);
    if (!state || !entry) return undefined;
    const own = ownDirect(accountId, { id, state, entry: entry.record, revision: entry.revision });
    return own && (await this.direct.show(accountId, [own]))[0];
  }

  /** Returns the read cursor after the call. Also removes a mark as unread. `threads`: the client shows threads, so their answers stay unread. */
  async markRead(caller: Caller, request: MarkReadRequest): Promise<number> {
    checkConversationId(request.conversationId);
    return isGroupId(request.conversationId)
      ? this.markGroupRead(caller, request)
      : this.markDirectRead(caller, request);
  }

  /** `notifications`: undefined restores the default. With a username, the conversation needs no message yet. */
  async setNotifications(
    caller: Caller,
    request: Target & { readonly notifications: Notifications | undefined },
  ): Promise<void> {
    const { conversationId: id, peerId } = await this.directory.resolve(caller, request);
    if (peerId !== undefined) await this.directory.open(caller, peerId);
    const { notifications } = request;
    // For default settings, store the time of the change, so that subscribers notice it.
    const set = {
      notifications: notifications?.level ?? ('' as const),
      notificationsUntil: notifications ? (notifications.until ?? 0) : this.context.now(),
    };
    await this.changeEntry(caller.accountId, id, () => set);
  }

  /**
   * Marks the conversation as unread until the caller reads it or sends a message to it.
   */
  async markUnread(caller: Caller, id: string): Promise<void> {
    checkConversationId(id);
    await this.changeEntry(caller.accountId, id, async () => {
      const access = await this.accesses.require(caller, id);
      return { marked: 'unread', markedAt: markPoint(access) };
    });
  }

  /** Counts the messages from `seq` on as unread, without moving the read cursor. */
  async markUnreadFrom(caller: Caller, id: string, seq: number): Promise<void> {
    checkConversationId(id);
    await this.changeEntry(caller.accountId, id, async (before) => {
      const access = await this.accesses.require(caller, id);
      if (seq < 1 || seq > access.head.seq || !isReadable(access.readable, seq))
        throw new ChatError('MESSAGE_NOT_FOUND');
      // Messages from before the joining never count.
      const first = access.kind === 'group' ? access.member.since : 1;
      const unreadFrom = Math.max(first, Math.min(seq, countedAfter(before) + 1));
      return { unreadFrom, markVersion: (before.markVersion ?? 0) + 1 };
    });
  }

  /** Reads all conversations and their threads. Returns the number of conversations in which something was unread. */
  async markAllRead(caller: Caller): Promise<number> {
    return markAllRead(this, caller);
  }

  /** Pins or archives the conversation, or puts it back. */
  async setSection(caller: Caller, id: string, section: Section): Promise<void> {
    const { now } = this.context;
    checkConversationId(id);
    await this.changeEntry(caller.accountId, id, async (before) => {
      await this.accesses.require(caller, id);
      return movedTo(section, before, now());
    });
  }

  /**
   * Changes fields that the entries of direct conversations and of groups share. Calls `fieldsOf` for each
   * attempt.
   */
  private async changeEntry(
    accountId: string,
    id: string,
    fieldsOf: (before: MarkedFrom & Sectioned) => EntryFields | Promise<EntryFields>,
  ): Promise<void> {
    await transactAs(this.context.store, accountId, async (tx) => {
      const entry = await tx.readRow(entryAt(accountId, id));
      if (!entry) throw new ChatError('CONVERSATION_NOT_FOUND');
      tx.put(entry, { ...entry.record, ...(await fieldsOf(entry.record)) });
      tx.useReserve();
    });
  }

  /** Keeps the order of the page. Leaves out groups that were deleted in the meantime. */
  private async show(accountId: string, page: readonly OwnConversation[]): Promise<Conversation[]> {
    const [direct, groups] = await Promise.all([
      this.direct.show(
        accountId,
        page.filter((own) => 'state' in own),
      ),
      this.groups.show(
        accountId,
        page.filter((own) => 'access' in own),
      ),
    ]);
    const shown = new Map([...direct, ...groups].map((conversation) => [conversation.id, conversation]));
    return page.flatMap(({ id }) => shown.get(id) ?? []);
  }

  private async markGroupRead(
    caller: Caller,
    { conversationId: id, seq, threads = false, markVersion, canWait }: MarkReadRequest,
  ): Promise<number> {
    const { store } = this.context;
    const { accountId } = caller;
    return transact(store, async (tx) => {
      const access = await this.accesses.require(caller, id);
      tx.check(tables.profile.at(accountId), await callerProfile(store, accountId));
      const entry = await tx.readRow(tables.groupEntry.at(accountId, id));
      if (!entry) throw new ChatError('CONVERSATION_NOT_FOUND');
      if (seq > access.head.seq) throw new ChatError('MESSAGE_NOT_FOUND');
      const readSeq = access.kind === 'group' ? readIn(entry.record, access.member) : entry.record.readSeq;
      const threaded = access.kind === 'group' && access.head.threadTurn > 0 ? access : undefined;
      const before = entry.record.answersRead;
      // A client without threads has shown all answers in the conversation.
      const answersRead = threaded && !threads ? Math.max(before, seq) : before;
      const unreadFrom = unreadFromAfter(entry.record, seq, markVersion);
      const isSame = answersRead === before && unreadFrom === entry.record.unreadFrom;
      if (seq <= readSeq && isSame && entry.record.marked !== 'unread') return readSeq;
      const reached = Math.max(seq, readSeq);
      const moved = {
        ...entry.record,
        ...endedMark(entry.record),
        readSeq: reached,
        answersRead,
        unreadFrom,
      };
      const own = threaded && { id, access: threaded, entry: moved, revision: entry.revision };
      const found = own && (await readNews(this.threads.of(own, new Set())));
      tx.put(entry, { ...moved, ...found?.check });
      tx.useReserve();
      if (canWait) tx.allowWait();
      return reached;
    });
  }

  private async markDirectRead(
    { accountId }: Caller,
    { conversationId, seq, directThreads = false, markVersion, canWait }: MarkReadRequest,
  ): Promise<number> {
    const { store } = this.context;
    return transactAs(store, accountId, async (tx) => {
      const state = await readDirectOf(store, conversationId, accountId);
      const entry = await tx.readRow(tables.entry.at(accountId, conversationId));
      if (!state || !entry) throw new ChatError('CONVERSATION_NOT_FOUND');
      const head = state.head.record;
      if (seq > readableUpTo(readableBy(head, accountId), head.seq)) throw new ChatError('MESSAGE_NOT_FOUND');
      const before = entry.record;
      const unreadFrom = unreadFromAfter(before, seq, markVersion);
      const keepsMarks = before.marked !== 'unread' && unreadFrom === before.unreadFrom;
      // A client without these threads has shown all answers in the conversation.
      const answersRead = Math.max(before.answersRead, head.threadTurn > 0 && !directThreads ? seq : 0);
      if (seq <= before.readSeq && keepsMarks && answersRead === before.answersRead) return before.readSeq;
      const own = { id: conversationId, state, entry: before };
      const moved = seq > before.readSeq && (await cursorAt(store, accountId, own, seq));
      if (moved === undefined) throw new ChatError('MESSAGE_NOT_FOUND');
      const after = { ...before, ...endedMark(before), ...moved, unreadFrom, answersRead };
      const reader = this.threads.ofDirect(accountId, { ...own, entry: after, revision: entry.revision });
      const found = reader && (await readNews(reader));
      tx.put(entry, { ...after, ...found?.check });
      tx.useReserve();
      if (canWait) tx.allowWait();
      return Math.max(seq, before.readSeq);
    });
  }
}
