import type { ThreadCounts } from '../../model/types.js';
import type { Store } from '../../storage/kv/store.js';
import { decodeBlocked, type Blocked } from '../blocking/ignored-senders.js';
import { lruCache } from '../concurrency/lru-cache.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Conversation } from '../context/types.js';
import { eachUnlessUnreadable, unlessUnreadable } from '../errors/unreadable-pack.js';
import { notificationsOf } from '../membership/conversation-entries.js';
import type { GroupPeople } from '../membership/group-people.js';
import { readIfChanged, type OwnGroup } from '../membership/own-groups.js';
import { shownReceipts } from '../membership/read-receipt-settings.js';
import { sectionOf } from '../membership/sections.js';
import { isGroupMarked, markFromOf } from '../membership/unread-marks.js';
import { readMessages, type StoredMessage } from '../message-log/message-log.js';
import { toMessage } from '../message-log/to-message.js';
import { foldUsername } from '../people/username.js';
import { read } from '../store-access/read-rows.js';
import { readIn, type GroupRecord } from '../tables/group-tables.js';
import { isReadable } from '../tables/readable-ranges.js';
import { tables } from '../tables/tables.js';
import { forGroups, type ThreadReaders } from '../threads/thread-readers.js';
import { maxRecounts, readNews, someNews } from '../threads/thread-scans.js';
import type { GroupCount, GroupUnreadCounts } from '../unread/group-unread-counts.js';

/** Number of owners that clients see with a group. */
const shownOwners = 3;
type Settings = { readonly changes: number; readonly record: GroupRecord };

type Unread = GroupCount & {
  /** Undefined if the group has no threads, or the user is no longer in it. */
  readonly threads: ThreadCounts | undefined;
  readonly isMarked: boolean;
  readonly estimated?: true;
};

type InThreads = Pick<Unread, 'threads' | 'isDoubtful'>;

const noCount: GroupCount = { unread: 0, mentions: 0 };

/** Builds the `Conversation`s that clients see, for groups. */
export class GroupViews {
  /** Cached settings by group id. Valid while `changes` equals that of the group's head. */
  private readonly settings = lruCache<string, Settings>(20_000);

  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'now'>,
    private readonly counts: GroupUnreadCounts,
    private readonly people: GroupPeople,
    private readonly threads: ThreadReaders,
  ) {}

  async show(accountId: string, page: readonly OwnGroup[], recounts = maxRecounts): Promise<Conversation[]> {
    if (page.length === 0) return [];
    const last = page.map(({ id, access }) => ({ id, from: access.head.seq }));
    // Only the message with number `lastHidden` can be both the last one and hidden.
    const hidden = page.filter(({ entry, access }) => entry.lastHidden === access.head.seq);
    const changed = page.filter(({ id, access }) => this.settings.get(id)?.changes !== access.head.changes);
    const { messages, beside } = await readMessages(this.context.store, last, [
      tables.block.range(accountId),
      changed.map(({ id }) => tables.group.at(id)),
      hidden.map(({ id, access }) => tables.hidden.at(accountId, id, access.head.seq)),
    ]);
    const [blocks, settings, marks] = beside;
    const fresh = new Map<OwnGroup, GroupRecord | undefined>();
    /** Groups that changed after the membership was read. The user may have been removed since. */
    const doubtful = page.filter(({ access }, i) => (messages[i]?.[0]?.revision ?? 0) > access.headRevision);
    changed.forEach((own, i) => {
      const row = settings[i];
      fresh.set(own, row?.record);
      const { head, headRevision } = own.access;
      if (row && row.revision <= headRevision)
        this.settings.set(own.id, { changes: head.changes, record: row.record });
      else doubtful.push(own);
    });
    const removed = await this.removed(doubtful);
    const marked = new Set(hidden.filter((_, i) => marks[i]));
    const blocked = decodeBlocked(blocks);
    const exact = await eachUnlessUnreadable(page, async (some) => this.unread(accountId, some, blocked));
    const counts = await Promise.all(
      page.map(async (own, i) => exact[i] ?? this.estimate(accountId, own, blocked)),
    );
    const reports = await readReportCounts(this.context.store, page);
    const shown = page.flatMap((own, i) => {
      const count = counts[i];
      if (!count || removed.has(own) || (own.access.head.threadTurn > 0 && !count.threads)) return [];
      const group = fresh.has(own) ? fresh.get(own) : this.settings.get(own.id)?.record;
      const message = marked.has(own) ? undefined : messages[i]?.[0];
      // The group was deleted in the meantime.
      return group ? [{ own, group, message, count: { ...count, reports: reports.get(own.id) } }] : [];
    });
    await this.people.load(
      shown.flatMap(({ own, group, message }) =>
        [...group.owners.slice(0, shownOwners), ...(message ? [message.record.sender] : [])].map(
          (number) => ({
            groupId: own.id,
            number,
            changes: own.access.head.changes,
          }),
        ),
      ),
    );
    const views = shown.map(async ({ own, group, message, count }) => {
      // An edit or a move during the count can concern a message that the user has read or deleted since.
      const later =
        count.isDoubtful && recounts > 0 && (await readIfChanged(this.context.store, accountId, own));
      return later ? this.show(accountId, [later], recounts - 1) : this.view(own, group, message, count);
    });
    return (await Promise.all(views)).flat();
  }

  private async unread(accountId: string, page: readonly OwnGroup[], blocked: Blocked): Promise<Unread[]> {
    const counts = await this.counts.of(accountId, page, blocked);
    const threads = await this.threadCounts(accountId, page, counts, blocked);
    return Promise.all(
      page.map(async (own, i) => ({
        ...(counts[i] ?? noCount),
        threads: undefined,
        ...threads.get(own),
        isMarked: await isGroupMarked(this.context.store, own.access, own.entry),
      })),
    );
  }

  /** For a group whose exact counts need a pack that cannot be read now. */
  private async estimate(accountId: string, own: OwnGroup, blocked: Blocked): Promise<Unread> {
    const count = await this.counts.estimate(accountId, own, blocked);
    const isMarked =
      (await unlessUnreadable(isGroupMarked(this.context.store, own.access, own.entry))) ?? true;
    const unread = { ...count, threads: undefined, isMarked, estimated: true } as const;
    if (own.access.head.threadTurn === 0) return unread;
    const reader = this.threads.of(own, blocked);
    const news = (await unlessUnreadable(readNews(reader)))?.news ?? someNews;
    const threads = { unreadCount: count.unread, mentionCount: count.mentions, news };
    return (await this.threads.isStillIn(reader)) ? { ...unread, threads } : unread;
  }

  /** For the groups with threads that the user is still in. `flat`: the counts of the page with all answers. */
  private async threadCounts(
    accountId: string,
    page: readonly OwnGroup[],
    flat: readonly GroupCount[],
    blocked: Blocked,
  ): Promise<ReadonlyMap<OwnGroup, InThreads>> {
    const found = new Map<OwnGroup, InThreads>();
    const threaded = page.filter(({ access }) => access.head.threadTurn > 0);
    if (threaded.length === 0) return found;
    const unread = page.filter(({ access }, i) => access.head.threadTurn > 0 && flat[i]?.unread !== 0);
    const counts = await this.counts.of(accountId, unread, blocked, { withoutAnswers: true });
    await forGroups(threaded, async (own) => {
      const reader = this.threads.of(own, blocked);
      const { news } = await readNews(reader);
      const main = counts[unread.indexOf(own)] ?? noCount;
      const threads = { unreadCount: main.unread, mentionCount: main.mentions, news };
      const isDoubtful = reader.isDoubtful || main.isDoubtful;
      if (await this.threads.isStillIn(reader))
        found.set(own, { threads, ...(isDoubtful && { isDoubtful }) });
    });
    return found;
  }

  /** Those of these groups that the user is no longer in, or has left and joined again. */
  private async removed(doubtful: readonly OwnGroup[]): Promise<ReadonlySet<OwnGroup>> {
    const rows = await read(
      this.context.store,
      doubtful.map(({ id, access }) => tables.member.at(id, foldUsername(access.member.username))),
    );
    return new Set(
      doubtful.filter(({ access }, i) => {
        const member = rows[i]?.record;
        // A different turn means that the user left and joined again. The message in between may not be for
        // the user.
        return member?.state !== 'in' || member.turn !== access.member.turn;
      }),
    );
  }

  private async view(
    { id, access, entry }: OwnGroup,
    group: GroupRecord,
    message: StoredMessage | undefined,
    count: Unread & { readonly reports: number | undefined },
  ): Promise<Conversation> {
    const { head, member } = access;
    const { title, topic, handle, createTime, join, history, posting, adding, retentionDays } = group;
    const owners = group.owners.slice(0, shownOwners);
    const last = message && isReadable(member.readable, message.seq) ? message : undefined;
    const people = await this.people.of(id, last ? [last.record] : [], owners, head.changes);
    return {
      id,
      title,
      members: owners.map((number) => ({ ...people(number), role: 'owner' })),
      headSeq: head.seq,
      readSeq: readIn(entry, member),
      unreadCount: count.unread,
      lastMessage: last && toMessage(id, last.seq, last.record, people),
      closed: false,
      group: {
        handle,
        topic,
        createTime,
        memberCount: head.memberCount,
        join,
        history,
        posting,
        adding,
        ...shownReceipts(group),
        role: member.role,
        mentionCount: count.mentions,
        ...(count.reports && { reportCount: count.reports }),
        ...(retentionDays > 0 && { retentionDays }),
        ...(group.retentionFixed && { retentionFixed: true as const }),
        ...(group.picture !== '' && { picture: group.picture }),
        ...(group.topics && { topics: true }),
        ...(group.preview && { preview: true }),
        ...(group.readOnly && { readOnly: true as const }),
        ...(count.threads && { threadCounts: count.threads }),
      },
      ...notificationsOf(entry, this.context.now()),
      ...sectionOf(entry),
      ...markFromOf(entry),
      ...(count.isMarked && { markedUnread: true as const }),
      ...(count.estimated && { estimated: true as const }),
    };
  }
}

/**
 * For each group that the reader moderates, the number of reported messages that it may read. Groups without
 * reports are missing.
 */
async function readReportCounts(
  store: Pick<Store, 'read'>,
  groups: readonly OwnGroup[],
): Promise<ReadonlyMap<string, number>> {
  const reported = groups.filter(({ access }) => access.head.reports > 0 && access.member.role !== 'member');
  const rows = await read(
    store,
    reported.map(({ id }) => tables.reported.at(id)),
  );
  return new Map(
    reported.map(({ id, access }, i) => {
      const seqs = rows[i]?.record.seqs ?? [];
      return [id, seqs.filter((seq) => isReadable(access.member.readable, seq)).length];
    }),
  );
}
