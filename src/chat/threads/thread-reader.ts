import { maxUnreadCount } from '../../model/limits.js';
import type { Thread } from '../../model/threads.js';
import type { Store } from '../../storage/kv/store.js';
import { IgnoredSenders, type Blocked } from '../blocking/ignored-senders.js';
import { accountIdOf, type Access } from '../membership/access.js';
import type { EntryRow } from '../membership/conversation-entries.js';
import { isBlocking } from '../membership/direct-heads.js';
import type { GroupPeople } from '../membership/group-people.js';
import { directMembers, type MemberLookup } from '../message-log/member-lookup.js';
import {
  repliesAmong,
  firstReplies,
  lastReplies,
  type Reply,
  type ReplySpan,
} from '../message-log/reply-rows.js';
import { decodePositions, positionQueries } from '../message-log/thread-positions.js';
import { read, readRowPages, readRows } from '../store-access/read-rows.js';
import { closedBetween, intersection, isReadable } from '../tables/readable-ranges.js';
import type { RowOf } from '../tables/table.js';
import { tables } from '../tables/tables.js';
import { noReplies, tailLength, type ThreadRecord } from '../tables/thread-tables.js';

/** A group or direct conversation as one of its members sees it. `revision`: of the entry. */
export type ThreadScope = {
  readonly id: string;
  readonly access: Access;
  readonly entry: EntryRow['record'];
  readonly revision: number;
};

/** A thread with what is stored of it for one member. */
export type OwnThread = {
  readonly root: number;
  readonly row: ThreadRecord;
  readonly following: boolean;
  /** Answers up to this number are not unread. */
  readonly readSeq: number;
};

/**
 * `seqs`: the first unread answers. `mentions`: among all of them. `isOpen`: there are answers that would be unread
 * without the member's blocks.
 */
export type Unread = {
  readonly seqs: readonly number[];
  readonly mentions: number;
  readonly isOpen: boolean;
};

const nothingUnread: Unread = { seqs: [], mentions: 0, isOpen: false };

/** A thread as everybody sees it who may read all of it, and does not follow it. */
export function sharedThread(id: string, root: number, row: ThreadRecord, people: MemberLookup): Thread {
  const names = row.senders.map((number) => people(number).username).reverse();
  return {
    conversationId: id,
    seq: root,
    answerCount: row.answers,
    lastSeq: row.tail.at(-1) ?? 0,
    lastTime: row.lastTime,
    lastSenders: names.filter((name, i) => name !== '' && names.indexOf(name) === i),
    following: false,
    readSeq: 0,
    unreadCount: 0,
    mentionCount: 0,
  };
}

/** Reads the threads of one conversation for one member, and counts what is unread in them (G12). Serves one call. */
export class ThreadReader {
  readonly accountId: string;
  private readonly ignored: IgnoredSenders | undefined;
  /** A thread was read that is newer than the membership. */
  isDoubtful = false;
  /** Replies were read, later than their thread. */
  hasCounted = false;
  /** A position that the caller is about to store. */
  planned: { readonly root: number; readonly readSeq: number } | undefined;

  constructor(
    readonly store: Pick<Store, 'read' | 'count'>,
    private readonly people: GroupPeople,
    readonly own: ThreadScope,
    /** Empty in a direct conversation, whose head says what a block hides. */
    readonly blocked: Blocked,
  ) {
    this.accountId = accountIdOf(own.access);
    this.ignored = IgnoredSenders.of(people, own.id, blocked);
  }

  /** Whether the member may have deleted a message from `seq` on for itself. */
  mayHide(seq: number): boolean {
    const { entry } = this.own;
    return !('lastHidden' in entry) || entry.lastHidden >= seq;
  }

  /** In the order of `roots`, without messages for which no thread was begun. */
  async read(roots: readonly number[]): Promise<OwnThread[]> {
    const { id, access } = this.own;
    const followAt = (root: number) =>
      access.kind === 'group' ? tables.follow.at(id, access.self, root) : undefined;
    const [threads, stored] = await read(this.store, [
      roots.map((root) => [tables.thread.at(id, root), followAt(root)] as const),
      positionQueries(this.accountId, id, roots),
    ]);
    const positions = decodePositions(stored);
    return roots.flatMap((root, i) => {
      const [row, follow] = threads[i] ?? [];
      return row ? [this.decode(root, row, follow, positions.get(root))] : [];
    });
  }

  /** Without `row`: a message for which no thread was begun. */
  decode(
    root: number,
    row?: RowOf<typeof tables.thread>,
    follow?: RowOf<typeof tables.follow>,
    position = 0,
  ): OwnThread {
    const { entry, access } = this.own;
    if (row && row.revision > access.headRevision) this.isDoubtful = true;
    const since = follow?.record.since ?? 0;
    const joined = access.kind === 'group' ? access.member.since : 0;
    const reached = this.planned?.root === root ? this.planned.readSeq : position;
    return {
      root,
      row: row?.record ?? noReplies,
      following: access.kind === 'direct' || follow !== undefined,
      readSeq: Math.max(root, since, reached, entry.answersRead, joined),
    };
  }

  /** Finds the first `most` unread answers. */
  async unread(thread: OwnThread, most: number): Promise<Unread> {
    if (!mayHaveUnread(thread)) return nothingUnread;
    const { id, access } = this.own;
    // As in the conversation itself, nothing counts during a block.
    if (access.kind === 'direct' && isBlocking(access.readable)) return { ...nothingUnread, isOpen: true };
    const { root, row, readSeq } = thread;
    this.hasCounted = true;
    const seqs: number[] = [];
    let [mentions, isOpen] = [0, false];
    const to = (row.tail.at(-1) ?? 0) + 1;
    for (let from = readSeq + 1, length = most + 3; from < to; length *= 8) {
      const answers = await firstReplies(this.store, { id, root, from, to }, length);
      const others = await this.fromOthers(answers);
      isOpen ||= others.length > 0;
      await this.ignored?.look(others.map(({ sender }) => sender));
      for (const { seq, sender, mentions: called } of others) {
        if (this.ignored?.has(sender)) continue;
        if (seqs.length < most) seqs.push(seq);
        if (called.includes(access.self) || called.includes(0)) mentions += 1;
      }
      from = (answers.at(-1)?.seq ?? to) + 1;
      if (seqs.length < most) continue;
      if (from > row.lastMention || mentions >= maxUnreadCount) break;
      if (length < maxUnreadCount) continue;
      mentions += await this.mentionsIn(
        { id, root, from, to: row.lastMention + 1 },
        maxUnreadCount - mentions,
      );
      break;
    }
    return { seqs, mentions: Math.min(mentions, maxUnreadCount), isOpen };
  }

  /** The threads as the member sees them, in the same order; undefined if it can see nothing of one (G11). */
  async show(threads: readonly OwnThread[]): Promise<(Thread | undefined)[]> {
    const { id, access } = this.own;
    // Most threads need no further read.
    const rows = threads.map(({ row }) => row);
    const unread = new Map<OwnThread, Unread>();
    const reading: Promise<unknown>[] = [];
    threads.forEach((thread, i) => {
      const { root, row } = thread;
      if (closedBetween(access.readable, root, row.tail.at(-1) ?? root) > 0)
        reading.push(this.readablePart(thread).then((part) => (rows[i] = part)));
      if (mayHaveUnread(thread))
        reading.push(this.unread(thread, maxUnreadCount).then((found) => unread.set(thread, found)));
    });
    await Promise.all(reading);
    const senders = new Set<number>();
    for (const row of rows) for (const sender of row.senders) senders.add(sender);
    const people =
      access.kind === 'group'
        ? await this.people.of(id, [], [...senders], access.head.changes)
        : directMembers(access.info);
    return threads.map((thread, i) => {
      const { root, following, readSeq } = thread;
      const row = rows[i] ?? noReplies;
      if (row.answers === 0 && !isReadable(access.readable, root)) return undefined;
      const { seqs, mentions } = unread.get(thread) ?? nothingUnread;
      const own = { following, readSeq, unreadCount: seqs.length, mentionCount: mentions };
      return Object.assign(sharedThread(id, root, row, people), own);
    });
  }

  /** Counts mentions up to at least `most` by the group's marks of them, because a span can have any number of answers. */
  private async mentionsIn({ id, root, from, to }: ReplySpan, most: number): Promise<number> {
    const found = new Set<number>();
    for (const number of [this.own.access.self, 0]) {
      const range = tables.mention.between([id, number, from], [id, number, to]);
      for await (const rows of readRowPages(this.store, range, maxUnreadCount)) {
        const seqs = rows.map(({ parts: [, , seq] }) => seq);
        const others = await this.fromOthers(await repliesAmong(this.store, id, root, seqs));
        await this.ignored?.look(others.map(({ sender }) => sender));
        for (const { seq, sender, mentions } of others) {
          // Row 0 may stand for a team without the member.
          const isCalled = mentions.includes(this.own.access.self) || mentions.includes(0);
          if (isCalled && !this.ignored?.has(sender)) found.add(seq);
        }
        if (found.size >= most) return found.size;
      }
    }
    return found.size;
  }

  /** Without the member's own answers, those that a block has hidden, and those that it has deleted for itself. */
  private async fromOthers(answers: readonly Reply[]): Promise<readonly Reply[]> {
    const { id, access } = this.own;
    const others = answers.filter(
      ({ seq, sender, imported }) => sender !== access.self && !imported && isReadable(access.readable, seq),
    );
    const [first, last] = [others[0], others.at(-1)];
    if (!first || !last || !this.mayHide(first.seq)) return others;
    const { accountId } = this;
    const marks = await readRows(
      this.store,
      tables.hidden.between([accountId, id, first.seq], [accountId, id, last.seq + 1]),
    );
    const hidden = new Set(marks.map(({ parts: [, , seq] }) => seq));
    return others.filter(({ seq }) => !hidden.has(seq));
  }

  /** The record that the thread would have without the answers that the member may not read. */
  private async readablePart({ root, row }: OwnThread): Promise<ThreadRecord> {
    const { id, access } = this.own;
    const bounds = intersection(access.readable, [root, (row.tail.at(-1) ?? root) + 1]);
    const last: Reply[] = [];
    let answers = 0;
    for (let i = bounds.length - 2; i >= 0; i -= 2) {
      const [from = 0, to = 0] = bounds.slice(i);
      answers += await this.store.count(tables.answer.between([id, root, from], [id, root, to]));
      last.push(...(await lastReplies(this.store, { id, root, from, to }, tailLength - last.length)));
    }
    last.reverse();
    const [tail, senders] = [last.map(({ seq }) => seq), last.map(({ sender }) => sender)];
    return { ...row, answers, tail, senders, lastTime: last.at(-1)?.time ?? 0 };
  }
}

function mayHaveUnread({ following, row, readSeq }: OwnThread): boolean {
  return following && (row.tail.at(-1) ?? 0) > readSeq;
}
