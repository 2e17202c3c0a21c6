import type { ChatContext } from '../context/chat-context.js';
import { directMembers as idsOfMembers } from '../context/ids.js';
import type { Conversation } from '../context/types.js';
import { eachUnlessUnreadable, unlessUnreadable } from '../errors/unreadable-pack.js';
import { notificationsOf } from '../membership/conversation-entries.js';
import { emptyHead, isBlocking, readableBy } from '../membership/direct-heads.js';
import { toConversation } from '../membership/direct-records.js';
import type { OwnDirect } from '../membership/own-directs.js';
import { sectionOf } from '../membership/sections.js';
import { isDirectMarked, markFromOf } from '../membership/unread-marks.js';
import { directMembers } from '../message-log/member-lookup.js';
import { readMessages, type StoredMessage } from '../message-log/message-log.js';
import { toMessage } from '../message-log/to-message.js';
import { read } from '../store-access/read-rows.js';
import { tables } from '../tables/tables.js';
import type { ThreadReaders } from '../threads/thread-readers.js';
import { directThreadCounts } from '../unread/direct-thread-counts.js';
import type { DirectUnreadCounts } from '../unread/direct-unread-counts.js';

/** Builds the `Conversation`s that clients see, for direct conversations. */
export class DirectViews {
  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'now'>,
    private readonly unread: DirectUnreadCounts,
    private readonly threads: ThreadReaders,
  ) {}

  /** The conversation with a person before the first message that the account may read. */
  async unopened(accountId: string, id: string, peerId: string): Promise<Conversation> {
    const { store, now } = this.context;
    const memberIds = idsOfMembers(accountId, peerId);
    const [head, entry, profiles] = await read(store, [
      tables.head.at(id),
      tables.entry.at(accountId, id),
      memberIds.map((member) => tables.profile.at(member)),
    ]);
    const names = profiles.map((profile) => profile?.record.username ?? '');
    const info = { memberIds, memberNames: names, memberDeleted: names.map((name) => name === '') };
    const record = head?.record ?? emptyHead(memberIds.length);
    const state = { info: { record: info, revision: 0 }, head: { record, revision: 0 } };
    return toConversation(id, state, accountId, {
      headSeq: 0,
      readSeq: 0,
      unreadCount: 0,
      lastMessage: undefined,
      ...(isBlocking(readableBy(record, accountId)) && { blocked: true }),
      ...(entry && notificationsOf(entry.record, now())),
    });
  }

  async show(accountId: string, page: readonly OwnDirect[]): Promise<Conversation[]> {
    const { now } = this.context;
    const messages = await eachUnlessUnreadable(page, async (some) => this.lastMessages(accountId, some));
    const unread = await Promise.all(
      page.map(async (own) => unlessUnreadable(this.unread.of(accountId, own))),
    );
    const counts = page.map((own, i) => unread[i] ?? this.unread.estimate(accountId, own));
    const threadCounts = await Promise.all(
      page.map(async (own, i) => {
        const reader = this.threads.ofDirect(accountId, own);
        return reader && directThreadCounts(reader, counts[i] ?? { unread: 0 });
      }),
    );
    return page.map((own, i) => {
      const { id, state, entry, readable, last } = own;
      const message = messages[i]?.[0];
      return toConversation(id, state, accountId, {
        headSeq: last,
        readSeq: entry.readSeq,
        unreadCount: counts[i]?.unread ?? 0,
        lastMessage: message && toMessage(id, message.seq, message.record, directMembers(state.info.record)),
        ...(isBlocking(readable) && { blocked: true }),
        ...(threadCounts[i] && { threadCounts: threadCounts[i] }),
        ...notificationsOf(entry, now()),
        ...sectionOf(entry),
        ...markFromOf(entry),
        ...(isDirectMarked(state, accountId, entry) && { markedUnread: true as const }),
        ...((unread[i] === undefined || !messages[i]) && { estimated: true as const }),
      });
    });
  }

  /** For each conversation its last message, or none if the account has deleted it for itself. */
  private async lastMessages(
    accountId: string,
    page: readonly OwnDirect[],
  ): Promise<readonly (readonly StoredMessage[])[]> {
    const stretches = page.map(({ id, last }) => ({ id, from: last }));
    const hidden = stretches.map(({ id, from }) => tables.hidden.at(accountId, id, from));
    const { messages, beside } = await readMessages(this.context.store, stretches, hidden);
    return messages.map((found, i) => (beside[i] ? [] : found));
  }
}
