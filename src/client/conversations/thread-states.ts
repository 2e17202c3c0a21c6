import { Observable } from '../async/observable.js';
import { ClientError } from '../client-error.js';
import type { ChangedThread, ThreadClient, ThreadName } from '../rpc/thread-client.js';
import { maxUnreadCount } from '../rules/limits.js';
import { parseThreadKey, threadKey } from '../rules/thread-key.js';
import type { ChatEvent, Thread, ThreadNews } from '../types.js';
import type { ConversationList } from './conversation-list.js';
import type { ReadMarks } from './read-marks.js';

export type ThreadStatesDependencies = {
  readonly calls: Pick<ThreadClient, 'get' | 'follow' | 'markRead'>;
  readonly list: Pick<ConversationList, 'setNews'>;
  readonly marks: Pick<ReadMarks, 'mark'>;
  readonly signal: AbortSignal;
  /** Keys of the threads that timelines may show. */
  readonly used: () => Iterable<string>;
  readonly onChange: () => void;
};

type State = {
  /** As the servers have told. */
  readonly told: Thread;
  /** With what the user has read here since. */
  readonly shown: Thread;
  /** Value of `mark` after the event that has told it; 0 if a request has. */
  readonly mark: number;
};

/** Maximum number of threads in one request. */
const together = 200;
/** Number of further threads after which those that nothing shows are forgotten. */
const spare = 2_000;

/**
 * The threads that a model knows: their counts, and how far the user has read. All counts are the servers'. They come with
 * pages of messages and with events. Only a thread that was read to its end here counts as read before the servers know.
 */
export class ThreadStates {
  private version = 0;
  private readonly view = new Observable(() => this.version);
  readonly subscribe = this.view.subscribe;
  /** Another number after each change. */
  readonly getSnapshot = this.view.getSnapshot;
  private readonly all = new Map<string, State>();
  /** Read positions that the servers have not confirmed, by key. */
  private readonly readHere = new Map<string, number>();
  /** Numbers of the roots whose threads have to be loaded, by conversation. */
  private readonly wanted = new Map<string, Set<number>>();
  /** Keys of the threads that lists show, once for each list. */
  private readonly held = new Set<() => Iterable<string>>();
  private loading: Promise<void> | undefined;
  private marks = 0;
  private limit = spare;

  constructor(private readonly parts: ThreadStatesDependencies) {}

  /** The thread of a message. The same object until it changes. Undefined if it has none, or none is known. */
  get(conversationId: string, seq: number): Thread | undefined {
    return this.all.get(threadKey(conversationId, seq))?.shown;
  }

  /** To be read before a request, for `merge`: events after it are newer than the answer. */
  get mark(): number {
    return this.marks;
  }

  /** Whether all threads are as the events so far have left them. */
  get isExact(): boolean {
    return this.wanted.size === 0 && !this.loading;
  }

  /** Resolves once nothing is being loaded. */
  async settled(): Promise<void> {
    await this.loading;
  }

  /** Follows a thread or leaves it. Throws ClientError. */
  async follow(name: ThreadName, { leave = false } = {}): Promise<void> {
    const { mark } = this;
    this.answered(await this.parts.calls.follow({ ...name, leave }), mark);
  }

  /** Moves the read position locally at once, and on the servers as soon as one can be reached. */
  markRead({ conversationId, threadSeq }: ThreadName, seq: number): void {
    const key = threadKey(conversationId, threadSeq);
    const known = this.all.get(key);
    if (known && seq <= known.shown.readSeq) return;
    this.readHere.set(key, seq);
    this.parts.marks.mark(key, seq, true);
    if (known) this.put(known.told, known.mark);
    this.changed(conversationId);
  }

  // The methods below are for the model and its parts.

  /** Sends a read position. Throws ClientError. */
  async send(...[request, options]: Parameters<ThreadClient['markRead']>): Promise<void> {
    const { mark } = this;
    this.answered(await this.parts.calls.markRead(request, options), mark);
  }

  /** Adds threads from the answer to a request. `mark`: its value before the request. */
  merge(threads: readonly Thread[], mark: number): void {
    for (const thread of threads) {
      const known = this.all.get(threadKey(thread.conversationId, thread.seq));
      if (!known || known.mark <= mark) this.put(thread, 0);
      else if (known.told.readSeq === 0) this.put({ ...known.told, readSeq: thread.readSeq }, known.mark);
    }
    for (const id of new Set(threads.map(({ conversationId }) => conversationId))) this.changed(id);
  }

  /** What the servers have told of the threads of these messages, for the device to keep. */
  known(conversationId: string, seqs: readonly number[]): readonly Thread[] {
    return seqs.flatMap((seq) => this.all.get(threadKey(conversationId, seq))?.told ?? []);
  }

  /** Continues with read positions that were not sent before, by key. */
  restore(unsent: readonly (readonly [key: string, seq: number])[]): void {
    for (const [key, seq] of unsent) if (parseThreadKey(key).threadSeq) this.readHere.set(key, seq);
  }

  /** Forgets all threads and read positions. */
  clear(): void {
    for (const map of [this.all, this.readHere, this.wanted]) map.clear();
    this.version += 1;
    this.view.changed();
  }

  /** Keeps threads up to date although no timeline shows them, until the returned function is called. */
  hold(keys: () => Iterable<string>): () => void {
    this.held.add(keys);
    return () => this.held.delete(keys);
  }

  /** Loads the threads of these messages again. */
  want(conversationId: string, seqs: readonly number[]): void {
    if (seqs.length === 0) return;
    this.wanted.set(conversationId, new Set([...(this.wanted.get(conversationId) ?? []), ...seqs]));
    this.retry();
  }

  /** Loads what is still wanted. */
  retry(): void {
    if (this.wanted.size > 0) this.loading ??= this.load();
  }

  /** The news of a group without the threads that were read here since. */
  newsIn(conversationId: string, news: ThreadNews): ThreadNews {
    let { threadCount, mentionCount } = news;
    for (const key of this.readHere.keys()) {
      const { told, shown } = this.all.get(key) ?? {};
      if (told?.conversationId !== conversationId || told.unreadCount === 0 || shown?.unreadCount !== 0)
        continue;
      // Beyond their maximum, servers don't count.
      if (threadCount < maxUnreadCount) threadCount = Math.max(0, threadCount - 1);
      if (mentionCount < maxUnreadCount) mentionCount = Math.max(0, mentionCount - told.mentionCount);
    }
    return { threadCount, mentionCount };
  }

  apply(event: ChatEvent): void {
    switch (event.type) {
      case 'threadChanged': {
        const { thread, news } = event;
        const readSeq = thread.readSeq || (this.known(thread.conversationId, [thread.seq])[0]?.readSeq ?? 0);
        this.put({ ...thread, readSeq }, (this.marks += 1));
        this.changed(thread.conversationId, news);
        if (this.all.size > this.limit) this.forgetUnused();
        return;
      }
      case 'message': {
        // While the stream catches up, answers come without an event about their thread.
        const { conversationId, threadSeq, seq } = event.message;
        if (threadSeq && (this.get(conversationId, threadSeq)?.lastSeq ?? 0) < seq)
          this.want(conversationId, [threadSeq]);
        return;
      }
      case 'conversationLeft':
        for (const map of [this.all, this.readHere, this.wanted])
          for (const key of map.keys())
            if (parseThreadKey(key).conversationId === event.conversationId) map.delete(key);
        this.changed(event.conversationId);
        return;
      case 'threadsStale':
      case 'resync':
        this.reload(event.conversationId);
        return;
      case 'blocksChanged':
        this.reload(undefined);
        return;
      default:
    }
  }

  /** Undefined: in all groups. */
  private reload(id: string | undefined): void {
    this.forgetUnused(id);
    for (const { told } of this.all.values())
      if (id === undefined || id === told.conversationId) this.want(told.conversationId, [told.seq]);
  }

  private forgetUnused(id?: string): void {
    const used = new Set([this.parts.used, ...this.held].flatMap((keys) => [...keys()]));
    for (const [key, { told }] of this.all) {
      const isConcerned = id === undefined || id === told.conversationId;
      if (isConcerned && !used.has(key) && !this.readHere.has(key)) this.all.delete(key);
    }
    this.limit = this.all.size + spare;
  }

  private async load(): Promise<void> {
    const { calls, signal } = this.parts;
    // Others are wanted in the same turn.
    await Promise.resolve();
    for (const [conversationId, wanted] of this.wanted) {
      const [all, { mark }] = [[...wanted], this];
      const seqs = all.splice(0, together);
      this.wanted.delete(conversationId);
      this.want(conversationId, all);
      try {
        const threads = await calls.get({ conversationId, seqs }, { signal });
        for (const key of seqs.map((seq) => threadKey(conversationId, seq)))
          if ((this.all.get(key)?.mark ?? 0) <= mark) this.all.delete(key);
        this.merge(threads, mark);
        this.changed(conversationId);
      } catch (error) {
        if (signal.aborted) break;
        if (!(error instanceof ClientError)) throw error;
        if (error.final) continue;
        // The next connection tries again.
        this.want(conversationId, seqs);
        break;
      }
    }
    this.loading = undefined;
  }

  /** Takes the answer to a change, unless an event has come since: events tell of the change too, in their order. */
  private answered({ thread, news }: ChangedThread, mark: number): void {
    if (mark !== this.marks) return;
    this.put(thread, (this.marks += 1));
    this.changed(thread.conversationId, news);
  }

  private put(told: Thread, mark: number): void {
    const key = threadKey(told.conversationId, told.seq);
    const readSeq = this.readHere.get(key) ?? 0;
    if (readSeq <= told.readSeq) this.readHere.delete(key);
    const counts = readSeq >= told.lastSeq && { unreadCount: 0, mentionCount: 0 };
    this.all.set(key, { told, shown: readSeq > told.readSeq ? { ...told, readSeq, ...counts } : told, mark });
  }

  private changed(conversationId: string, news?: ThreadNews): void {
    this.version += 1;
    this.parts.list.setNews(conversationId, news);
    this.view.changed();
    this.parts.onChange();
  }
}
