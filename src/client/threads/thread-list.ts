import { maxLatestReplies } from '../../model/limits.js';
import { LoadQueue } from '../async/load-queue.js';
import { Observable } from '../async/observable.js';
import type { ChatClient } from '../chat-client.js';
import type { ChatModel } from '../chat-model.js';
import type { ClientError } from '../client-error.js';
import { peopleInMessage } from '../people.js';
import { allPages } from '../rpc/all-pages.js';
import type { ThreadQuery } from '../rpc/thread-client.js';
import { asDeleted } from '../rules/message-changes.js';
import { threadKey } from '../rules/thread-key.js';
import type { ChatEvent, ListedThread, Message, Thread } from '../types.js';
import { repliesAfter } from './replies-after.js';

export type ThreadListSnapshot = {
  /** Latest activity first. */
  readonly threads: readonly ListedThread[];
  /** The first page is there. */
  readonly loaded: boolean;
  readonly hasMore: boolean;
  /** Why the last loading failed. */
  readonly problem: ClientError | undefined;
};

type Model = Pick<ChatModel, 'threads' | 'people' | 'on' | 'subscribe' | 'getSnapshot'>;

const pageSize = 50;

/**
 * A list of threads, which events keep up to date from `start` to `close`. A thread stays in it when the user reads or
 * leaves it, so that nothing moves under the reader: user interfaces filter by `following` and `unreadCount`.
 * They also leave out new `latestReplies` of blocked people, as in a timeline.
 */
export class ThreadList {
  private readonly view = new Observable(() => this.build());
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;
  private all = new Map<string, ListedThread>();
  /** End of the loaded part; empty if there is no more, undefined before the first page. */
  private nextPageToken: string | undefined;
  /** A request for the top of the list waits for its turn. */
  private isDue = false;
  /** That request replaces the whole list. */
  private isOutdated = true;
  private readonly stop = new AbortController();
  private readonly queue: LoadQueue;
  private connected: () => void = () => undefined;

  /** `model`: needs the option `threads`. */
  constructor(
    private readonly model: Model,
    private readonly client: Pick<ChatClient, 'threads'>,
    private readonly query: ThreadQuery = {},
  ) {
    const connected = new Promise<void>((resolve) => (this.connected = resolve));
    this.queue = new LoadQueue({ connected, signal: this.stop.signal, onChange: () => this.view.changed() });
  }

  start(): void {
    const { model } = this;
    let wasConnected = false;
    const onModel = () => {
      const isConnected = model.getSnapshot().connection.state === 'connected';
      if (isConnected && !wasConnected) {
        this.connected();
        this.retry();
      }
      wasConnected = isConnected;
    };
    const ends = [
      model.subscribe(onModel),
      model.on((event) => this.queue.apply(() => this.apply(event))),
      model.threads.subscribe(() => this.view.changed()),
      model.threads.hold(() => this.all.keys()),
    ];
    for (const end of ends) this.stop.signal.addEventListener('abort', end);
    onModel();
    this.loadTop();
  }

  close(): void {
    this.stop.abort();
  }

  /** Repeats what could not be loaded. */
  retry(): void {
    this.queue.retry();
  }

  /** Resolves when the loading has ended. If it failed, the snapshot has the reason in `problem`. */
  async loadMore(): Promise<void> {
    if (this.queue.isLoading) return this.queue.settled();
    await this.queue.load('older', async () => {
      if (!this.nextPageToken) return;
      const page = await this.read(this.nextPageToken);
      this.add(page.items);
      this.nextPageToken = page.nextPageToken;
    });
  }

  private loadTop(): void {
    if (this.isDue) return;
    this.isDue = true;
    void this.queue.load('start', async () => {
      this.isDue = false;
      const page = await this.read('');
      if (this.isOutdated) {
        this.all = new Map();
        this.nextPageToken = page.nextPageToken;
        this.isOutdated = false;
      }
      // More than a page is new: what follows has to be loaded again.
      const last = page.items.at(-1);
      if (last && page.nextPageToken && !this.all.has(keyOf(last.thread)))
        this.nextPageToken = page.nextPageToken;
      this.add(page.items);
    });
  }

  private async read(pageToken: string) {
    const { threads, people } = this.model;
    const { mark } = threads;
    const asked = this.client.threads.list(
      { ...this.query, pageSize, pageToken },
      { signal: this.stop.signal },
    );
    const page = await people.with(asked, ({ root, latestReplies = [] }) =>
      [root, ...latestReplies].flatMap((message) => (message ? peopleInMessage(message) : [])),
    );
    threads.merge(
      page.items.map(({ thread }) => thread),
      mark,
    );
    return page;
  }

  private add(threads: readonly ListedThread[]): void {
    for (const one of threads) this.all.set(keyOf(one.thread), one);
  }

  private applyToReplies(event: ChatEvent): void {
    for (const known of this.all.values()) {
      const latestReplies = repliesAfter(known, event);
      if (!latestReplies) continue;
      this.add([{ ...known, latestReplies }]);
      // An earlier reply takes the free place.
      if (latestReplies.length < (known.latestReplies?.length ?? 0)) this.loadTop();
    }
  }

  private apply(event: ChatEvent): void {
    if (this.query.latestReplies) this.applyToReplies(event);
    switch (event.type) {
      case 'threadChanged':
        if (!this.all.has(keyOf(event.thread)) && this.isAsked(event.thread)) this.loadOne(event.thread);
        return;
      case 'message':
      case 'messageChanged': {
        const { conversationId, seq, title } = event.message;
        const isKnown = this.changeRoot(conversationId, seq, () => event.message);
        if (!isKnown && title !== undefined && this.isIn(conversationId) && !this.query.unread)
          this.loadTop();
        return;
      }
      case 'messageDeleted':
        for (const seq of event.seqs)
          this.changeRoot(event.conversationId, seq, (root) =>
            root && event.forEveryone ? asDeleted(root) : undefined,
          );
        return;
      case 'conversationLeft':
        for (const [key, { thread }] of this.all)
          if (thread.conversationId === event.conversationId) this.all.delete(key);
        return;
      case 'threadsStale':
      case 'resync':
      case 'blocksChanged':
        if ('conversationId' in event && event.conversationId && !this.isIn(event.conversationId)) return;
        // Roots can have changed without an event.
        this.isOutdated ||= event.type === 'resync';
        this.loadTop();
        return;
      default:
    }
  }

  /** An old thread that the user has begun to follow is not at the top of the list. */
  private loadOne({ conversationId, seq: threadSeq }: Thread): void {
    void this.queue.load('newer', async () => {
      if (this.all.has(threadKey(conversationId, threadSeq))) return;
      const { latestReplies } = this.query;
      const request = { conversationId, threadSeq, pageSize: latestReplies ? maxLatestReplies : 1 };
      const { thread, root, items } = await this.client.threads.listAnswers(request, {
        signal: this.stop.signal,
      });
      this.add([{ thread, root, ...(latestReplies && { latestReplies: [...items].reverse() }) }]);
    });
  }

  private changeRoot(
    id: string,
    seq: number,
    next: (root: Message | undefined) => Message | undefined,
  ): boolean {
    const known = this.all.get(threadKey(id, seq));
    if (known) this.add([{ ...known, root: next(known.root) }]);
    return known !== undefined;
  }

  private isIn(conversationId: string): boolean {
    return (this.query.conversationId ?? conversationId) === conversationId;
  }

  private isAsked({ conversationId, following, unreadCount }: Thread): boolean {
    const { followed = this.query.conversationId === undefined, unread = false } = this.query;
    return this.isIn(conversationId) && (following || !followed) && (unreadCount > 0 || !unread);
  }

  private build(): ThreadListSnapshot {
    const threads = [...this.all.values()]
      .map(({ thread, ...messages }) => ({
        ...messages,
        thread: this.model.threads.get(thread.conversationId, thread.seq) ?? thread,
      }))
      .filter(({ thread, root }) => thread.answerCount > 0 || root?.title !== undefined)
      .sort((a, b) => activityOf(b) - activityOf(a) || b.thread.seq - a.thread.seq);
    const { nextPageToken } = this;
    return {
      threads,
      loaded: nextPageToken !== undefined,
      hasMore: !!nextPageToken,
      problem: this.queue.problem,
    };
  }
}

/** Time of the last answer, or else of the root. */
export function activityOf({ thread, root }: ListedThread): number {
  return thread.lastTime || (root?.createTime ?? 0);
}

/** Marks all followed threads as read, in one group or in all. Throws ClientError. */
export async function readAllThreads(
  model: Pick<ChatModel, 'threads'>,
  client: Pick<ChatClient, 'threads'>,
  conversationId?: string,
): Promise<void> {
  const { mark } = model.threads;
  const listed = await allPages(async (page) =>
    client.threads.list({ ...page, conversationId, unread: true }),
  );
  const unread = listed.map(({ thread }) => thread);
  model.threads.merge(unread, mark);
  for (const thread of unread)
    model.threads.markRead({ conversationId: thread.conversationId, threadSeq: thread.seq }, thread.lastSeq);
}

function keyOf({ conversationId, seq }: Thread): string {
  return threadKey(conversationId, seq);
}
