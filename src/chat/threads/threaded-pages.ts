import type { Thread } from '../../model/threads.js';
import { limits } from '../../storage/kv/limits.js';
import type { Store } from '../../storage/kv/store.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import type { Caller, Message } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { unlessUnreadable } from '../errors/unreadable-pack.js';
import { accessIn, type Accesses, type AccessOptions } from '../membership/access.js';
import { annotationQueries, decodeAnnotations } from '../message-log/annotations.js';
import { readMessages, type Stretch } from '../message-log/message-log.js';
import { decodePositions, positionRanges } from '../message-log/thread-positions.js';
import type { MessageViews } from '../message-views/message-views.js';
import { PageBuilder } from '../pagination/page-builder.js';
import { read } from '../store-access/read-rows.js';
import { isReadable, readableFrom, readableUpTo } from '../tables/readable-ranges.js';
import { tables } from '../tables/tables.js';
import {
  blockOf,
  firstOf,
  isAside,
  isAsideAt,
  noSenders,
  senderBlock,
  type Senders,
} from '../tables/sender-blocks.js';
import type { OwnThread, ThreadReader } from './thread-reader.js';
import type { ThreadReaders } from './thread-readers.js';

/** Number of rows of senders in the first read. Each further read has four times as many. */
const firstRows = 8;

/** Up to `most` messages beyond the number `position`. */
export type Wanted = { readonly forward: boolean; readonly position: number; readonly most: number };

/**
 * Reads the conversation of a group without the answers in its threads. The rows of senders say which messages these
 * are, so that they are never read.
 */
export class ThreadedPages {
  constructor(
    private readonly store: Store,
    private readonly accesses: Accesses,
    private readonly views: MessageViews,
    private readonly readers: ThreadReaders,
  ) {}

  /** `threads`: those that the messages begin. */
  async read(caller: Caller, id: string, { forward, position, most }: Wanted, options?: AccessOptions) {
    return this.readers.using(
      caller,
      id,
      async (reader) => {
        const found = new PageBuilder<Message>(most);
        const begun: OwnThread[] = [];
        // One more shows whether there is a further page.
        for (let from = position; !found.isFull;) {
          const wanted = Math.min(most + 1 - found.items.length, found.batch);
          const seqs = await this.numbers(reader, { forward, position: from, most: wanted });
          const parts = await Promise.all(spans(seqs).map(async (span) => this.readSpan(reader, span)));
          for (const { messages, threads } of parts) {
            for (const message of forward ? messages : messages.reverse()) found.add(message);
            begun.push(...threads);
          }
          if (seqs.length < wanted) break;
          from = seqs.at(-1) ?? from;
        }
        const shown = new Set(found.items.map(({ seq }) => seq));
        const threads = await reader.show(begun.filter(({ root }) => shown.has(root)));
        return { found, threads: threads.filter((one): one is Thread => !!one) };
      },
      options,
    );
  }

  /** The threads that these messages begin. For direct conversations, which have no rows of senders. */
  async threadsOf(caller: Caller, id: string, messages: readonly Message[]): Promise<Thread[]> {
    return this.readers.using(caller, id, async (reader) => {
      const threads = await reader.show(await reader.read(messages.map(({ seq }) => seq)));
      return threads.filter((one) => one !== undefined);
    });
  }

  /** Numbers of readable messages that are in the conversation, in the order of the page. */
  private async numbers({ own }: ThreadReader, { forward, position, most }: Wanted): Promise<number[]> {
    const { id, access } = own;
    if (access.kind !== 'group') throw new ChatError('NOT_A_GROUP');
    const { readable, head } = access;
    const whole = Math.floor(head.seq / senderBlock);
    const rows = new Map<number, Senders>([[whole, head.senders]]);
    const next = (seq: number) =>
      forward ? (readableFrom(readable, seq + 1) ?? Infinity) : readableUpTo(readable, seq - 1);
    const seqs: number[] = [];
    let length = firstRows;
    let seq = next(Math.min(position, head.seq + 1));
    for (; seq >= 1 && seq <= head.seq && seqs.length < most; seq = next(seq)) {
      const block = blockOf(seq);
      if (!rows.has(block)) {
        if (length > firstRows) await yieldToEventLoop();
        const from = forward ? block : Math.max(0, block + 1 - length);
        const to = forward ? Math.min(whole, block + length) : block + 1;
        // Reading ahead can reach a pack that the page does not need.
        const found =
          (await unlessUnreadable(this.senders(id, from, to))) ?? (await this.senders(id, block, block + 1));
        for (const [number, senders] of found) rows.set(number, senders);
        length = Math.min(4 * length, limits.readEntries);
      }
      if (!isAsideAt(rows.get(block) ?? noSenders, seq - firstOf(block))) seqs.push(seq);
    }
    return seqs;
  }

  /** The rows of senders with from <= block < to. */
  private async senders(id: string, from: number, to: number): Promise<ReadonlyMap<number, Senders>> {
    const rows = new Map<number, Senders>();
    for (let block = from; block < to; block += 1) rows.set(block, noSenders);
    const [stored] = await read(this.store, [tables.senders.between([id, from], [id, to])]);
    for (const { parts, record } of stored) rows.set(parts[1], record.senders);
    return rows;
  }

  /** Reads messages with their threads and the membership from one snapshot. `seqs`: ascending. */
  private async readSpan(reader: ThreadReader, seqs: readonly number[]) {
    const { id, access: before } = reader.own;
    const { accountId } = reader;
    const [from, to] = [seqs[0] ?? 0, (seqs.at(-1) ?? 0) + 1];
    const options = { preview: before.kind === 'group' && before.isPreview };
    const queries = annotationQueries(id, accountId, from, to);
    const { messages, beside } = await readMessages(this.store, stretchesOf(id, seqs), [
      await this.accesses.queries(accountId, id, options),
      tables.hidden.between([accountId, id, from], [accountId, id, to]),
      tables.thread.between([id, from], [id, to]),
      tables.follow.between([id, before.self, from], [id, before.self, to]),
      positionRanges(accountId, id, from, to),
      queries,
    ]);
    const [about, marks, rows, follows, stored, changes] = beside;
    const access = accessIn(accountId, id, about);
    if (!access) throw new ChatError('CONVERSATION_NOT_FOUND');
    const hidden = new Set(marks.map(({ parts: [, , seq] }) => seq));
    const shown = messages
      .flat()
      .filter(({ seq, record }) => !hidden.has(seq) && !isAside(record) && isReadable(access.readable, seq));
    const followed = new Map(follows.map((follow) => [follow.parts[2], follow]));
    const positions = decodePositions(stored);
    return {
      messages: await this.views.show(access, shown, await decodeAnnotations(this.store, queries, changes)),
      threads: rows.map((row) => {
        const [, root] = row.parts;
        return reader.decode(root, row, followed.get(root), positions.get(root));
      }),
    };
  }
}

/** Splits numbers into parts whose rows each fit into one read. Each part is ascending. */
function spans(seqs: readonly number[]): number[][] {
  const parts: number[][] = [];
  for (const seq of seqs) {
    const part = parts.at(-1);
    if (part && Math.abs(seq - (part[0] ?? 0)) < limits.readEntries) part.push(seq);
    else parts.push([seq]);
  }
  return parts.map((part) => part.sort((a, b) => a - b));
}

function stretchesOf(id: string, seqs: readonly number[]): Stretch[] {
  const runs: { from: number; to: number }[] = [];
  for (const seq of seqs) {
    const run = runs.at(-1);
    if (run?.to === seq) run.to += 1;
    else runs.push({ from: seq, to: seq + 1 });
  }
  return runs.map(({ from, to }) => (to === from + 1 ? { id, from } : { id, from, to }));
}
