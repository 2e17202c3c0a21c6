import { maxUnreadCount } from '../../model/limits.js';
import { limits } from '../../storage/kv/limits.js';
import type { Store } from '../../storage/kv/store.js';
import { IgnoredSenders, type Blocked } from '../blocking/ignored-senders.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import { unlessUnreadable } from '../errors/unreadable-pack.js';
import type { GroupPeople } from '../membership/group-people.js';
import type { OwnGroup } from '../membership/own-groups.js';
import { countedAfter } from '../membership/unread-marks.js';
import { mentionsMember } from '../message-log/mention-rows.js';
import { read } from '../store-access/read-rows.js';
import { tables } from '../tables/tables.js';
import {
  blockOf,
  firstOf,
  isAsideAt,
  noSenders,
  senderAt,
  senderBlock,
  type Senders,
} from '../tables/sender-blocks.js';
import type { RowOf } from '../tables/table.js';

/** Number of rows of senders in the first read. Each further read has eight times as many. */
const firstRows = 4;
const maxRows = 1_000;

export type GroupCount = {
  readonly unread: number;
  readonly mentions: number;
  /** It may include a row that is newer than the group's head. */
  readonly isDoubtful?: boolean;
};

const nothing: GroupCount = { unread: 0, mentions: 0 };

/** A range of marks to read: messages that the reader has deleted for itself, or messages that mention it. */
type Marks = {
  readonly count: Count;
  readonly kind: 'hidden' | 'mentioned';
  readonly range: ReturnType<typeof tables.hidden.range | typeof tables.mention.range>;
};

/** Counts the unread messages of one group for one reader. */
class Count {
  /** The first message that may be unread. */
  readonly from: number;
  readonly hidden = new Set<number>();
  /** The sender of each message that mentions the reader. */
  readonly mentioned = new Map<number, number>();
  /** Ranges of mentions that have not been read yet. */
  more: Marks[] = [];
  readonly rows = new Map<number, Senders>();
  /** Messages from this number on have been counted. */
  private counted: number;
  unread = 0;
  isDoubtful = false;

  constructor(
    readonly own: OwnGroup,
    readonly ignored: IgnoredSenders | undefined,
    private readonly withoutAnswers: boolean,
  ) {
    const { access, entry } = own;
    const { seq, senders } = access.head;
    this.from = Math.max(countedAfter(entry), access.member.since) + 1;
    this.counted = seq + 1;
    this.rows.set(Math.floor(seq / senderBlock), senders);
  }

  get done(): boolean {
    return this.counted <= this.from || this.unread >= maxUnreadCount;
  }

  /**
   * Whether a message counts as unread. Needs the message's row of senders, and a call of `lookAtSenders` for
   * it.
   */
  counts(seq: number): boolean {
    const [row, index] = [this.rows.get(blockOf(seq)) ?? noSenders, seq - firstOf(blockOf(seq))];
    if (this.withoutAnswers && isAsideAt(row, index)) return false;
    const sender = senderAt(row, index);
    if (sender === 0 || sender === this.own.access.self || this.ignored?.has(sender)) return false;
    return !this.hidden.has(seq);
  }

  /** Finds out which senders in the loaded rows the reader blocks. */
  async lookAtSenders(): Promise<void> {
    const { ignored, rows } = this;
    if (!ignored) return;
    const numbers = [...rows.values()].flatMap((senders) =>
      Array.from({ length: senderBlock }, (_, i) => senderAt(senders, i)),
    );
    await ignored.look(numbers);
  }

  /** Number of unread messages that mention the reader, among the loaded rows. */
  get mentions(): number {
    return Math.min([...this.mentioned.keys()].filter((seq) => this.counts(seq)).length, maxUnreadCount);
  }

  /** Counts backwards from the newest message, as far as rows are loaded. */
  walk(): void {
    while (!this.done && this.rows.has(blockOf(this.counted - 1))) {
      this.counted -= 1;
      if (this.counts(this.counted)) this.unread += 1;
    }
  }

  /** The range of the next older rows to read. */
  missing(rows: number): ReturnType<typeof tables.senders.range> {
    const last = blockOf(this.counted - 1);
    const first = Math.max(blockOf(this.from), last - rows + 1);
    // Count a missing row as empty: the group is being deleted.
    for (let block = first; block <= last; block += 1) this.rows.set(block, noSenders);
    return tables.senders.between([this.own.id, first], [this.own.id, last + 1]);
  }

  add(rows: readonly (RowOf<typeof tables.senders> | undefined)[]): void {
    for (const row of rows) if (row) this.rows.set(row.parts[1], row.record.senders);
  }
}

/** Counts unread messages in groups, from the newest one backwards (G12). */
export class GroupUnreadCounts {
  constructor(
    private readonly store: Store,
    private readonly people: GroupPeople,
  ) {}

  /** `blocked`: ids of the accounts that this account blocks. `withoutAnswers`: leaves out what is only in threads. */
  async of(
    accountId: string,
    groups: readonly OwnGroup[],
    blocked: Blocked,
    { withoutAnswers = false } = {},
  ): Promise<readonly GroupCount[]> {
    const counts = groups.map((own) => this.begin(own, blocked, withoutAnswers));
    await this.readMarks(
      accountId,
      counts.filter(({ done }) => !done),
    );
    await walk(counts);
    for (let rows = firstRows; ; rows = Math.min(rows * 8, maxRows)) {
      const open = counts.filter(({ done }) => !done);
      if (open.length === 0) break;
      await this.readRows(open, rows);
      await walk(open);
      await yieldToEventLoop();
    }
    await this.readMentionedRows(counts);
    for (;;) {
      // So many of the mentions were deleted that the count needs further ones.
      const open = counts.filter(
        ({ unread, more, mentions }) => unread > 0 && more.length > 0 && mentions < maxUnreadCount,
      );
      if (open.length === 0) break;
      const rest = await this.readOn(open.flatMap((count) => count.more.splice(0)));
      for (const marks of rest) marks.count.more.push(marks);
      await this.readMentionedRows(open);
      await yieldToEventLoop();
    }
    return counts.map((count) =>
      count.unread === 0
        ? nothing
        : { unread: count.unread, mentions: count.mentions, isDoubtful: count.isDoubtful },
    );
  }

  /** Without the rows of senders, which may be packed. So deleted mentions count, and all messages as unread. */
  async estimate(accountId: string, own: OwnGroup, blocked: Blocked): Promise<GroupCount> {
    const count = this.begin(own, blocked, false);
    const { ignored, hidden, mentioned } = count;
    await unlessUnreadable(this.readMarks(accountId, [count]));
    const unread = Math.min(Math.max(0, own.access.head.seq + 1 - count.from), maxUnreadCount);
    await ignored?.look(mentioned.values());
    const heard = [...mentioned].filter(([seq, sender]) => !hidden.has(seq) && !ignored?.has(sender));
    return { unread, mentions: Math.min(heard.length, unread) };
  }

  /** Numbers of some unread messages from `from` on, in order. Empty only if there is none. */
  async unreadFrom(
    accountId: string,
    own: OwnGroup,
    from: number,
    blocked: Blocked,
    { withoutAnswers = false } = {},
  ): Promise<readonly number[]> {
    const count = this.begin(own, blocked, withoutAnswers);
    const last = own.access.head.seq;
    if (own.entry.lastHidden >= from) await this.readMarks(accountId, [count]);
    for (let seq = Math.max(from, count.from); seq <= last;) {
      const block = blockOf(seq);
      const to = Math.min(block + firstRows, Math.floor(last / senderBlock));
      if (block < to) {
        const [rows] = await read(this.store, [tables.senders.between([own.id, block], [own.id, to])]);
        count.add(rows);
      }
      await count.lookAtSenders();
      const end = Math.min(last, firstOf(Math.max(to, block + 1)) - 1);
      const found: number[] = [];
      for (; seq <= end; seq += 1) if (count.counts(seq)) found.push(seq);
      if (found.length > 0) return found;
      await yieldToEventLoop();
    }
    return [];
  }

  private begin(own: OwnGroup, blocked: Blocked, withoutAnswers: boolean): Count {
    return new Count(own, IgnoredSenders.of(this.people, own.id, blocked), withoutAnswers);
  }

  /** Reads all marks of messages that the reader has deleted for itself, and the first mentions. */
  private async readMarks(accountId: string, counts: readonly Count[]): Promise<void> {
    const wanted = counts.flatMap((count): Marks[] => {
      const { id, entry, access } = count.own;
      const { from } = count;
      const to = access.head.seq + 1;
      const hidden =
        entry.lastHidden < from ? [] : [tables.hidden.between([accountId, id, from], [accountId, id, to])];
      const numbers = access.head.lastMention < from ? [] : [access.self, 0];
      const mentioned = numbers.map((one) =>
        tables.mention.between([id, one, from], [id, one, to]).first(maxUnreadCount),
      );
      return [
        ...hidden.map((range) => ({ count, kind: 'hidden' as const, range })),
        ...mentioned.map((range) => ({ count, kind: 'mentioned' as const, range })),
      ];
    });
    for (let next = wanted; next.length > 0;) {
      const rest = await this.readOn(next);
      for (const marks of rest) if (marks.kind === 'mentioned') marks.count.more.push(marks);
      next = rest.filter(({ kind }) => kind === 'hidden');
    }
  }

  /** Reads marks, and returns the ranges that have further ones. */
  private async readOn(wanted: readonly Marks[]): Promise<Marks[]> {
    const results = await read(
      this.store,
      wanted.map(({ range }) => range),
    );
    return wanted.flatMap((marks, i) => {
      const { count, range } = marks;
      const rows = results[i] ?? [];
      const { self, headRevision } = count.own.access;
      for (const { parts, record, revision } of rows) {
        if (marks.kind === 'mentioned' && revision > headRevision) count.isDoubtful = true;
        if (!('sender' in record)) count.hidden.add(parts[2]);
        // Ignore the reader's own messages to everybody.
        else if (record.sender !== self && mentionsMember(record, self))
          count.mentioned.set(parts[2], record.sender);
      }
      const isFull = rows.length === (range.limit ?? limits.readEntries);
      return isFull ? [{ ...marks, range: range.after(rows.at(-1)) }] : [];
    });
  }

  private async readRows(counts: readonly Count[], rows: number): Promise<void> {
    const results = await read(
      this.store,
      counts.map((count) => count.missing(rows)),
    );
    counts.forEach((count, i) => {
      count.add(results[i] ?? []);
    });
  }

  /** Reads the rows of senders for mentions that are older than the counted messages. */
  private async readMentionedRows(counts: readonly Count[]): Promise<void> {
    const wanted = counts.flatMap((count) =>
      [...new Set([...count.mentioned.keys()].map(blockOf))]
        .filter((block) => !count.rows.has(block))
        .map((block) => ({ count, place: tables.senders.at(count.own.id, block) })),
    );
    const results = await read(
      this.store,
      wanted.map(({ place }) => place),
    );
    wanted.forEach(({ count }, i) => {
      count.add([results[i]]);
    });
    await lookAtSenders(wanted.map(({ count }) => count));
  }
}

async function lookAtSenders(counts: readonly Count[]): Promise<void> {
  const choosy = counts.filter(({ ignored }) => ignored);
  await Promise.all(choosy.map(async (count) => count.lookAtSenders()));
}

async function walk(counts: readonly Count[]): Promise<void> {
  await lookAtSenders(counts);
  for (const count of counts) count.walk();
}
