import { performance as eventLoop } from 'node:perf_hooks';
import type { Core } from '../../../chat/chat-host.js';
import { WorkPace } from '../../../chat/concurrency/work-pace.js';
import { Job } from '../../../platform/jobs/job.js';
import { backOffDelay } from '../../../platform/retry/back-off.js';
import type { ChangeBatch, Revision } from '../../../storage/kv/store.js';
import { partitions } from '../../../chat/tables/partitions.js';
import { conversationIds } from '../../../chat/store-access/conversation-ids.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import type { Background } from '../../../chat/tasks/background.js';
import { readNews, stepMessages } from './index-source.js';
import { indexingLimits, indexingRest } from './indexing-rest.js';
import type { IndexResponse, IndexQuery, SearchIndex } from './search-index.js';
import { UnindexedMessages } from './unindexed-messages.js';

/** Number of conversations per step. */
const together = 50;
const fewest = 4;
/** Milliseconds that a search waits for what the index misses. */
const patience = 800;
/** So many new messages are indexed without further delay: before they are packed, and while a search can catch up. */
const roundMessages = 2_000;
/** Milliseconds after which a run ends, so that a long backlog does not put off erasure. */
const longestRun = 600_000;
/** The event loop counts as saturated if it works for this share of the time. */
const saturation = 0.75;
/** After failed merges, the delay between runs grows to at most this multiple. */
const maxBackoff = 40;
/** Milliseconds of failures after which the index counts as stuck. */
const stuckAfter = 3_600_000;

export type IndexerOptions = {
  /** Milliseconds before the index looks for what it misses, unless somebody searches. Default: 30 s. */
  readonly first?: number;
  /** The longest time in milliseconds before a change is indexed. Default: 15 s. */
  readonly delay?: number;
  /** The longest time in milliseconds before a changed index is merged, which erases deleted words. Default: 5 hours. */
  readonly mergeInterval?: number;
  /** Called with the number of messages that the index still misses, when it changes. */
  readonly onMissing?: (messages: number) => void;
  /** Called after each run with whether the runs have been failing for an hour. Deleted words stay on the disk then. */
  readonly onStuck?: (isStuck: boolean) => void;
};

/**
 * Keeps this node's search index up to date. It compares what the index has of each conversation with the head of
 * the conversation. So it makes no difference whether a message is new, or the node was away, or lost its index.
 * It works a little later than the messages arrive, and in larger steps; a search first completes what it needs.
 */
export class Indexer implements Background {
  /** Conversations that may have changed. */
  private changed = new Set<string>();
  /** Conversations of which older messages are missing. */
  private readonly older = new Set<string>();
  private readonly unindexed = new UnindexedMessages();
  private readonly pace = new WorkPace(indexingLimits);
  /** At the end of the last step. */
  private loopUse = eventLoop.eventLoopUtilization();
  /** Number of messages that have arrived since the changed conversations were last taken up. */
  private arrived = 0;
  private missing = 0;
  private needsSurvey = true;
  /** No read may be older than what the index has. Undefined: read the current state. */
  private seen: Revision | undefined;
  /** Number of writes since the index was last merged. */
  private written = 1;
  /** By `performance.now`. The first run merges, because words may have been deleted before the start. */
  private nextMerge = -Infinity;
  private failingSince = 0;
  private failedMerges = 0;
  private isStarted = false;
  /** No run is planned until something changes, or a merge is due. */
  private isIdle = false;
  /** One step at a time, so that two steps never write the same conversation. */
  private step: Promise<unknown> = Promise.resolve();
  private readonly job: Job;

  constructor(
    private readonly core: Pick<Core, 'context' | 'incarnation'>,
    private readonly index: SearchIndex,
    private readonly options: IndexerOptions = {},
  ) {
    const { context } = core;
    this.job = new Job({
      name: 'search_index',
      observer: context.jobObserver,
      firstDelay: options.first ?? 30_000,
      interval: (failures) => this.nextDelay(failures),
      run: async () => {
        await this.catchUp();
        await this.mergeIfDue();
        options.onStuck?.(false);
      },
      onError: (err, failures) => {
        this.needsSurvey = true;
        if (failures === 1) context.logger.warn({ err }, 'the search index could not be completed yet');
        if (failures === 1) this.failingSince = performance.now();
        options.onStuck?.(performance.now() - this.failingSince >= stuckAfter);
      },
    });
  }

  start(): void {
    this.index.begin(this.core.incarnation(), () => this.note(undefined));
    this.isStarted = true;
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
    await this.index.close();
  }

  /** Takes every change from the feed. Undefined: some were lost. */
  take(batch: ChangeBatch | undefined): void {
    if (!this.isStarted) return;
    const messages = this.unindexed.take(batch);
    this.pace.note(messages, performance.now());
    this.arrived += messages;
    // The first run, and those after a failure, keep their delays.
    if (this.arrived >= roundMessages && this.arrived - messages < roundMessages && !this.needsSurvey)
      this.job.wake();
  }

  /** Something has changed in a conversation. Undefined: in any of them. */
  note(conversationId: string | undefined): void {
    if (!this.isStarted) return;
    if (conversationId === undefined) this.needsSurvey = true;
    else this.changed.add(conversationId);
    if (this.isIdle) this.job.wake(this.nextDelay(0));
  }

  /**
   * Finds messages that may match. First completes what the index misses of these conversations, if this takes no
   * longer than a moment.
   */
  async find(query: IndexQuery): Promise<IndexResponse> {
    let answer = await this.index.find(query, true);
    // Starts after the first answer, because an idle index has to start its process first.
    const end = performance.now() + patience;
    while (answer.behind.length > 0) {
      const ids = answer.behind.slice(0, together);
      if (performance.now() > end || (await importUnfinished(this.core.context.store))) {
        for (const id of answer.behind) this.note(id);
        return this.index.find(query, false);
      }
      const { written } = await this.complete(ids, query.revision);
      // The index does one after the other, so that there is no need to wait for its first answer.
      [answer] = await Promise.all([this.index.find(query, true), written]);
    }
    return answer;
  }

  /**
   * Reads and indexes a part of what is missing. Returns how much that was, and what is left. `written` resolves once the
   * index has it.
   */
  private async complete(ids: readonly string[], atLeast = 0) {
    const work = this.step.then(async () => {
      const parts = await this.index.parts(ids);
      const oldest = this.seen === undefined ? undefined : Math.max(this.seen, atLeast);
      const news = await readNews(this.core.context.store, ids, parts, oldest, this.unindexed);
      this.seen = Math.max(this.seen ?? 0, news.revision);
      this.written += news.writes.length;
      return { ...news, written: news.writes.length > 0 ? this.index.write(news.writes) : undefined };
    });
    this.step = work.then(async ({ written }) => written).catch(() => undefined);
    return work;
  }

  private get delay(): number {
    return staggered(this.options.delay ?? 15_000);
  }

  private get untilMerge(): number {
    return this.nextMerge - performance.now();
  }

  private nextDelay(failures: number): number {
    const { delay } = this;
    this.isIdle = this.changed.size + this.older.size === 0 && !this.needsSurvey;
    if (this.isIdle) return this.written === 0 ? Infinity : Math.max(delay, this.untilMerge);
    // Each attempt to merge may fill the disk again.
    const schedule = { first: 2 * delay, longest: maxBackoff * delay };
    return failures > 0 ? backOffDelay(this.failedMerges, schedule) : delay;
  }

  private async catchUp(): Promise<void> {
    if (await importUnfinished(this.core.context.store)) return;
    if (this.needsSurvey) {
      this.needsSurvey = false;
      await this.survey();
    }
    const due = new Set<string>();
    const end = performance.now() + longestRun;
    for (let next = 0, count = together; !this.job.closed;) {
      if (due.size === 0 && performance.now() >= end) return;
      // Following a busy service without a pause would make the steps small, and each message expensive.
      if (due.size === 0 && (performance.now() >= next || this.arrived >= roundMessages)) {
        for (const id of this.changed) due.add(id);
        this.changed.clear();
        this.arrived = 0;
        next = performance.now() + this.delay;
      }
      if (due.size + this.older.size === 0) return;
      // New messages first.
      const ids = takeSome(due.size > 0 ? due : this.older, count);
      const { unfinished, added, missing } = await this.completeGently(ids);
      // Take as many as fill a step. The heads of the others would be read in vain.
      count = Math.min(
        together,
        Math.max(fewest, Math.floor((ids.length * stepMessages) / (added + missing + 1))),
      );
      for (const id of unfinished) this.older.add(id);
      this.tell(this.older.size === 0 ? 0 : Math.max(0, this.missing - added));
    }
  }

  /** Only erasure needs this rewrite of the whole index. For fast searches, SQLite merges parts by itself. */
  private async mergeIfDue(): Promise<void> {
    const { written } = this;
    if (this.job.closed || written === 0 || this.untilMerge > 0) return;
    const began = performance.now();
    // A search may have begun a write.
    await this.step;
    await this.index.merge(this.job.signal).catch((error: unknown) => {
      this.failedMerges += 1;
      throw error;
    });
    this.failedMerges = 0;
    this.written -= written;
    this.nextMerge = began + staggered(this.options.mergeInterval ?? 5 * 3_600_000);
  }

  /** Finds all conversations of which the index misses something, and those that are gone. */
  private async survey(): Promise<void> {
    let missing = 0;
    const look = async (ids: readonly string[]) => {
      const news = await this.completeGently(ids);
      for (const id of news.unfinished) this.older.add(id);
      missing += news.missing;
    };
    const found: string[] = [];
    for await (const id of this.conversations()) {
      if (this.job.closed) return;
      found.push(id);
      if (found.length === together) await look(found.splice(0));
    }
    if (found.length > 0) await look(found);
    this.tell(missing);
  }

  /** The ids of all conversations, in the store or in the index. */
  private async *conversations(): AsyncGenerator<string, undefined> {
    const { store } = this.core.context;
    const { start: first, end } = partitions.conversation.all();
    let start = first;
    for (let after = ''; ;) {
      const known = await this.index.known(after);
      for (const id of known) {
        const own = partitions.conversation.of(id);
        // Those that the index does not have.
        yield* conversationIds(store, { start, end: own.start }, { atLeast: 0 });
        yield id;
        start = own.end;
      }
      const last = known.at(-1);
      if (last === undefined) break;
      after = last;
    }
    yield* conversationIds(store, { start, end }, { atLeast: 0 });
  }

  private tell(missing: number): void {
    if (missing === this.missing) return;
    this.missing = missing;
    this.options.onMissing?.(missing);
  }

  private async completeGently(ids: readonly string[]) {
    const begin = performance.now();
    const result = await this.complete(ids);
    await result.written;
    const before = this.loopUse;
    this.loopUse = eventLoop.eventLoopUtilization();
    const { utilization } = eventLoop.eventLoopUtilization(this.loopUse, before);
    // A single server reads a backlog cheaply. A cluster would have packed it by then.
    const yields = this.core.context.alone && utilization >= saturation;
    const rest = indexingRest(this.pace, {
      messages: result.added,
      began: begin,
      ended: performance.now(),
      yields,
    });
    if (rest >= 1) await this.job.sleep(rest);
    return result;
  }
}

/** All nodes hear of a change at the same moment, and should not all work on it at the same moment. */
function staggered(delay: number): number {
  return delay * (1 - Math.random() / 3);
}

function takeSome(ids: Set<string>, count: number): readonly string[] {
  const taken: string[] = [];
  for (const id of ids) {
    if (taken.length >= count) break;
    taken.push(id);
    ids.delete(id);
  }
  return taken;
}
