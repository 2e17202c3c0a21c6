import type { ListedThread } from '../../model/threads.js';
import type { Store } from '../../storage/kv/store.js';
import type { Caller, Page } from '../context/types.js';
import type { Accesses } from '../membership/access.js';
import { readMessages } from '../message-log/message-log.js';
import { toMessage } from '../message-log/to-message.js';
import { Pagination } from '../pagination/pagination.js';
import { closedBetween, isReadable } from '../tables/readable-ranges.js';
import { tables } from '../tables/tables.js';
import { latestReplies } from './latest-replies.js';
import type { OwnThread, ThreadReader } from './thread-reader.js';
import { forGroups, type ThreadReaders } from './thread-readers.js';
import { allThreads, followedThreads, withUnread } from './thread-scans.js';
import type { ListThreadsRequest } from './threads.js';

/** The place of a thread in a list: time of its last activity, id of its group, turn of that activity. */
type Position = readonly [number, string, number];
type Found = { readonly reader: ThreadReader; readonly thread: OwnThread; readonly at: Position };

/** Lists threads, latest activity first: those of one conversation, or those that somebody follows in all. */
export class ThreadList {
  constructor(
    private readonly store: Store,
    private readonly accesses: Accesses,
    private readonly readers: ThreadReaders,
  ) {}

  async page(caller: Caller, request: ListThreadsRequest): Promise<Page<ListedThread>> {
    const { conversationId: id = '', unread = false, followed = false } = request;
    const kind = unread ? 'unread' : followed || id === '' ? 'followed' : 'all';
    const pagination = new Pagination(['threads', caller.accountId, id, kind], request, [
      'number',
      'text',
      'number',
    ]);
    const readers = id === '' ? await this.readers.ofAll(caller) : [await this.readers.open(caller, id)];
    if (id === '' && request.directThreads) readers.push(...(await this.readers.ofAllDirects(caller)));
    const found = await forGroups(readers, async (reader) =>
      this.firstOf(reader, kind, pagination.position, pagination.size + 1),
    );
    const sorted = found.flat().sort((a, b) => compare(a.at, b.at));
    return pagination.page(
      sorted,
      ({ at }) => at,
      async (some) => this.show(caller, some, request.latestReplies),
    );
  }

  /** At least the first `most` threads of a group after a position, if it has so many. */
  private async firstOf(
    reader: ThreadReader,
    kind: 'unread' | 'followed' | 'all',
    after: Position | undefined,
    most: number,
  ): Promise<Found[]> {
    const { id, access } = reader.own;
    const turns = { after: 0, upTo: after?.[1] === id ? Math.max(after[2] - 1, 0) : undefined };
    const parts =
      kind === 'unread'
        ? unreadThreads(reader)
        : kind === 'all'
          ? allThreads(reader, turns, most)
          : followedThreads(reader, turns);
    const found = new Map<number, Found>();
    for await (const threads of parts) {
      for (const thread of threads) {
        const { root, row } = thread;
        const at: Position = [row.time, id, row.turn];
        if (row.turn === 0 || (after && compare(at, after) <= 0)) continue;
        if (closedBetween(access.readable, root, row.tail.at(-1) ?? root) > 0) {
          const [seen] = await reader.show([thread]);
          if (!seen || (seen.answerCount === 0 && !row.titled)) continue;
        }
        found.set(root, { reader, thread, at });
      }
      if (found.size >= most) break;
    }
    return [...found.values()];
  }

  private async show(
    { accountId }: Caller,
    page: readonly Found[],
    withReplies = false,
  ): Promise<(ListedThread | undefined)[]> {
    const marked = page.filter(({ reader, thread }) => reader.mayHide(thread.root));
    const { messages, beside } = await readMessages(
      this.store,
      page.map(({ reader, thread }) => ({ id: reader.own.id, from: thread.root })),
      marked.map(({ reader, thread }) => tables.hidden.at(accountId, reader.own.id, thread.root)),
    );
    const hidden = new Set(marked.filter((_, i) => beside[i]));
    const byGroup = new Map<ThreadReader, number[]>();
    page.forEach(({ reader }, i) => byGroup.set(reader, [...(byGroup.get(reader) ?? []), i]));
    const shown: (ListedThread | undefined)[] = page.map(() => undefined);
    await forGroups([...byGroup], async ([reader, indexes]) => {
      const { id, access } = reader.own;
      const roots = indexes.map((i) => {
        const [found, root] = [page[i], messages[i]?.[0]];
        if (root && root.revision > access.headRevision) reader.isDoubtful = true;
        return found && root && !hidden.has(found) && isReadable(access.readable, root.seq)
          ? root
          : undefined;
      });
      const own = indexes.flatMap((i) => page[i]?.thread ?? []);
      const threads = await reader.show(own);
      const latest = withReplies ? await latestReplies(reader, this.accesses, own) : [];
      const records = roots.flatMap((root) => root?.record ?? []);
      const people = await this.accesses.membersIn(access, records);
      if (!(await this.readers.isStillIn(reader))) return;
      indexes.forEach((at, i) => {
        const [thread, root, replies] = [threads[i], roots[i], latest[i]];
        shown[at] = thread && {
          thread,
          root: root && toMessage(id, root.seq, root.record, people),
          ...(replies && { latestReplies: replies }),
        };
      });
    });
    return shown;
  }
}

async function* unreadThreads(reader: ThreadReader): AsyncGenerator<readonly OwnThread[]> {
  for await (const thread of withUnread(reader)) if (thread.seqs.length > 0) yield [thread];
}

function compare([time, id, turn]: Position, [otherTime, otherId, otherTurn]: Position): number {
  if (time !== otherTime) return otherTime - time;
  if (id !== otherId) return id < otherId ? -1 : 1;
  return otherTurn - turn;
}
