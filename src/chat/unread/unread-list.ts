import { reaches } from '../context/reach.js';
import { readBlocked, type Blocked } from '../blocking/ignored-senders.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Caller, Kinds, Message, Page } from '../context/types.js';
import type { Accesses } from '../membership/access.js';
import { countOfOthers, othersUpTo } from '../membership/direct-records.js';
import { readOwnDirects, type OwnDirect } from '../membership/own-directs.js';
import { readOwnGroups, type OwnGroup } from '../membership/own-groups.js';
import { countedAfter } from '../membership/unread-marks.js';
import { directMembers } from '../message-log/member-lookup.js';
import { readMessage, readMessages } from '../message-log/message-log.js';
import { toMessage } from '../message-log/to-message.js';
import type { Pagination } from '../pagination/pagination.js';
import { isReadable, readableFrom } from '../tables/readable-ranges.js';
import { isAside } from '../tables/sender-blocks.js';
import { tables } from '../tables/tables.js';
import { forGroups, type ThreadReaders } from '../threads/thread-readers.js';
import type { ThreadSupport } from '../threads/threads.js';
import { withCursorAtMark } from './direct-cursor.js';
import type { DirectUnreadCounts } from './direct-unread-counts.js';
import type { GroupUnreadCounts } from './group-unread-counts.js';
import { UnreadReplies } from './unread-replies.js';

const chunk = 32;
const nobody: Blocked = new Set();

/** Parts of a page token: the message's createTime, conversation id and number. */
export const unreadPosition = ['number', 'text', 'number'] as const;

/** One conversation's unread messages, read a few at a time. */
type Source = {
  readonly id: string;
  /** Number of the last message in the conversation. */
  readonly last: number;
  next: number;
  readonly ready: Message[];
};

type DirectSource = Source & {
  readonly own: OwnDirect;
  /** Number of messages from the other person before `next`. */
  others: number;
  /** Leaves the answers that are only in their threads to a `ReplySource`. */
  readonly withoutAnswers: boolean;
};

/** The unread answers in the threads of a direct conversation. */
type ReplySource = Source & { readonly answers: UnreadReplies };

/** `answers`: for clients with threads, in a group that has some. */
type GroupSource = Source & { readonly group: OwnGroup; readonly answers: UnreadReplies | undefined };

/** Lists the unread messages of all conversations, ordered by time, then conversation id, then number. */
export class UnreadList {
  constructor(
    private readonly context: ChatContext,
    private readonly accesses: Accesses,
    private readonly counts: DirectUnreadCounts,
    private readonly groupCounts: GroupUnreadCounts,
    private readonly threads: ThreadReaders,
  ) {}

  async page(
    caller: Caller,
    kinds: Kinds,
    pagination: Pagination<typeof unreadPosition>,
    { threads = false, directThreads = false }: ThreadSupport,
  ): Promise<Page<Message>> {
    const { accountId } = caller;
    const directs = kinds.includes('direct')
      ? (await readOwnDirects(this.context.store, accountId)).conversations
      : [];
    const direct = await this.directSources(accountId, directs, directThreads);
    const replies = directThreads ? await this.replySources(accountId, directs) : [];
    const blocked = kinds.includes('group') ? await readBlocked(this.context.store, accountId) : nobody;
    const groups = kinds.includes('group') ? await this.groupSources(accountId, blocked, threads) : [];
    const sources: Source[] = [...direct, ...replies, ...groups].filter(({ id }) => reaches(caller, id));
    const after = pagination.position && position(pagination.position);
    if (after) await this.skip(sources, after);
    const page = pagination.begin<Message>();
    for (;;) {
      await this.fill(accountId, direct);
      await Promise.all(replies.map(async (source) => this.fillReplies(source)));
      await Promise.all(groups.map(async (source) => this.fillGroup(accountId, source, blocked)));
      const first = sources.reduce<Source | undefined>(
        (best, source) => (precedes(source.ready[0], best?.ready[0]) ? source : best),
        undefined,
      );
      const message = first?.ready.shift();
      if (!message || !page.add(message))
        return pagination.finish(page, ({ createTime, conversationId, seq }) => [
          createTime,
          conversationId,
          seq,
        ]);
    }
  }

  private async directSources(
    accountId: string,
    stored: readonly OwnDirect[],
    withoutAnswers: boolean,
  ): Promise<DirectSource[]> {
    const { store } = this.context;
    const conversations = await Promise.all(
      stored.map(async (own) => withCursorAtMark(store, accountId, own)),
    );
    const counts = await Promise.all(conversations.map(async (own) => this.counts.of(accountId, own)));
    return conversations
      .filter((_, i) => (counts[i]?.unread ?? 0) > 0)
      .map((own) => ({
        id: own.id,
        last: own.state.head.record.seq,
        own,
        next: nextIn(own, own.entry.readSeq + 1),
        others: own.entry.readOthers,
        withoutAnswers,
        ready: [],
      }));
  }

  private async replySources(accountId: string, stored: readonly OwnDirect[]): Promise<ReplySource[]> {
    const readers = stored.flatMap((own) => this.threads.ofDirect(accountId, own) ?? []);
    return forGroups(readers, async (reader) => {
      const { id, access } = reader.own;
      return { id, last: access.head.seq, answers: await UnreadReplies.of(reader), next: 1, ready: [] };
    });
  }

  private async fillReplies(source: ReplySource): Promise<void> {
    const { id, last, ready, answers } = source;
    const { access, entry } = answers.reader.own;
    while (ready.length === 0 && source.next <= last) {
      const seqs = (await answers.from(source.next, chunk)).filter((seq) => seq <= last).slice(0, chunk);
      source.next = (seqs.at(-1) ?? last) + 1;
      const { messages } = await readMessages(
        this.context.store,
        seqs.map((from) => ({ id, from })),
      );
      const people = await this.accesses.membersIn(access, []);
      for (const { seq, record } of messages.flat()) {
        // The conversation's own source has those that are unread there too.
        const isListed = record.alsoToGroup && seq > countedAfter(entry);
        if (record.text !== null && !isListed) ready.push(toMessage(id, seq, record, people));
      }
    }
  }

  private async groupSources(accountId: string, blocked: Blocked, threads: boolean): Promise<GroupSource[]> {
    const { groups } = await readOwnGroups(this.context.store, this.accesses, accountId);
    const counts = await this.groupCounts.of(accountId, groups, blocked);
    const isThreaded = ({ access }: OwnGroup) => threads && access.head.threadTurn > 0;
    return forGroups(
      groups.filter((group, i) => (counts[i]?.unread ?? 0) > 0 || isThreaded(group)),
      async (group) => {
        const answers = isThreaded(group)
          ? await UnreadReplies.of(this.threads.of(group, blocked))
          : undefined;
        return { id: group.id, last: group.access.head.seq, group, answers, next: 1, ready: [] };
      },
    );
  }

  private async fillGroup(accountId: string, source: GroupSource, blocked: Blocked): Promise<void> {
    const { id, group, last, ready, answers } = source;
    if (ready.length > 0 || source.next > last) return;
    const found = await this.groupCounts.unreadFrom(accountId, group, source.next, blocked, {
      withoutAnswers: answers !== undefined,
    });
    const inThreads = ((await answers?.from(source.next, chunk)) ?? []).filter((seq) => seq <= last);
    // Each of the two lists is complete up to its last number.
    const known = Math.min(found.at(-1) ?? last, inThreads.at(-1) ?? last);
    const both = [...new Set([...found, ...inThreads])].filter((seq) => seq <= known);
    const seqs = both.sort((a, b) => a - b).slice(0, chunk);
    source.next = (seqs.at(-1) ?? last) + 1;
    const { messages } = await readMessages(
      this.context.store,
      seqs.map((from) => ({ id, from })),
    );
    const stored = messages.flat().filter(({ record }) => record.text !== null);
    const people = await this.accesses.membersIn(
      group.access,
      stored.map(({ record }) => record),
    );
    ready.push(...stored.map(({ seq, record }) => toMessage(id, seq, record, people)));
    // All of these messages were deleted in the meantime. Read the next ones.
    if (ready.length === 0) await this.fillGroup(accountId, source, blocked);
  }

  /** Reads further messages for the sources that have none ready. */
  private async fill(accountId: string, sources: readonly DirectSource[]): Promise<void> {
    for (;;) {
      const empty = sources
        .filter(({ last, next, ready }) => ready.length === 0 && next <= last)
        .slice(0, 200);
      if (empty.length === 0) return;
      await yieldToEventLoop();
      const limit = sources.length > 8 ? 4 : chunk;
      const stretches = empty.map(({ id, last, next }) => ({
        id,
        from: next,
        to: Math.min(next + limit, last + 1),
      }));
      const { messages, beside } = await readMessages(
        this.context.store,
        stretches,
        stretches.map(({ id, from, to }) =>
          tables.hidden.between([accountId, id, from], [accountId, id, to]),
        ),
      );
      const ownOnly: DirectSource[] = [];
      empty.forEach((source, i) => {
        const { id, own, others } = source;
        const info = own.state.info.record;
        const people = directMembers(info);
        const hidden = new Set((beside[i] ?? []).map(({ parts: [, , seq] }) => seq));
        for (const { seq, record } of messages[i] ?? []) {
          source.others = othersUpTo(seq, record, info, accountId);
          const message = toMessage(id, seq, record, people);
          const counts = message.senderId !== accountId && !message.deleted && !hidden.has(seq);
          if (source.withoutAnswers && isAside(record)) continue;
          if (counts && isReadable(own.readable, seq)) source.ready.push(message);
        }
        source.next = nextIn(own, Math.min(source.next + limit, source.last + 1));
        if (source.others === others) ownOnly.push(source);
      });
      await Promise.all(ownOnly.map(async (source) => this.skipOwn(accountId, source)));
    }
  }

  /** Skips consecutive messages by the caller, which can be many: searches in growing steps, then bisects. */
  private async skipOwn(accountId: string, source: DirectSource): Promise<void> {
    const { id, own, others, last } = source;
    if (countOfOthers(own.state, accountId) <= others) {
      source.next = last + 1;
      return;
    }
    // The next message from the other person is in low < seq <= high.
    let low = source.next - 1;
    let high = last;
    for (let stride = 1; high - low > 1;) {
      const middle = Math.min(low + stride, Math.floor((low + high) / 2));
      const message = await readMessage(this.context.store, id, middle);
      const upTo = message && othersUpTo(middle, message.record, own.state.info.record, accountId);
      // A missing message means that the conversation was deleted in the meantime.
      if (upTo === undefined || upTo > others) high = middle;
      else {
        low = middle;
        stride *= 2;
      }
    }
    source.next = high;
  }

  /**
   * Moves every source past a position by bisection, which works because times never decrease within a
   * conversation.
   */
  private async skip(sources: readonly Source[], after: Position): Promise<void> {
    let open = sources.map((source) => ({ source, low: source.next, high: source.last + 1 }));
    while (open.length > 0) {
      for (let at = 0; at < open.length; at += 500) {
        const part = open.slice(at, at + 500);
        const middles = part.map(({ low, high }) => Math.floor((low + high) / 2));
        const { messages } = await readMessages(
          this.context.store,
          part.map(({ source }, i) => ({ id: source.id, from: middles[i] ?? 0 })),
        );
        part.forEach((span, i) => {
          const seq = middles[i] ?? 0;
          if (span.low >= span.high) return;
          const createTime = messages[i]?.[0]?.record.createTime ?? 0;
          if (compare({ createTime, conversationId: span.source.id, seq }, after) <= 0) span.low = seq + 1;
          else span.high = seq;
        });
      }
      for (const { source, low, high } of open) if (low >= high) source.next = low;
      open = open.filter(({ low, high }) => low < high);
    }
  }
}

/**
 * Number of the first message from `seq` on that no block hides. The number after the last message if there
 * is none.
 */
function nextIn({ readable, state }: OwnDirect, seq: number): number {
  const end = state.head.record.seq + 1;
  return Math.min(readableFrom(readable, seq) ?? end, end);
}

type Position = Pick<Message, 'createTime' | 'conversationId' | 'seq'>;

function position([createTime, conversationId, seq]: readonly [number, string, number]): Position {
  return { createTime, conversationId, seq };
}

function compare(a: Position, b: Position): number {
  if (a.createTime !== b.createTime) return a.createTime - b.createTime;
  if (a.conversationId !== b.conversationId) return a.conversationId < b.conversationId ? -1 : 1;
  return a.seq - b.seq;
}

function precedes(a: Message | undefined, b: Message | undefined): boolean {
  if (!a) return false;
  return !b || compare(a, b) < 0;
}
