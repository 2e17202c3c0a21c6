import type { CachedTimeline } from '../cache/cached-chat.js';
import { threadKey } from '../rules/thread-key.js';
import { Timeline, type TimelineDependencies } from '../timeline.js';
import type { Message, Target } from '../types.js';
import { ThreadTimeline } from './thread-timeline.js';
import { TimelineCache } from './timeline-cache.js';
import { isSame, TimelineReloads, type TimelineName } from './timeline-reloads.js';

/** Number of closed conversations that stay in memory. */
const mostKept = 50;
/** Milliseconds after which old messages that could not be read are requested again. */
const retryDelay = 10_000;

/** The open conversations of a model, and the closed ones that are still kept up to date. */
export class Timelines {
  /** All that events keep up to date. */
  readonly all = new Set<Timeline>();
  private readonly kept = new TimelineCache(mostKept, (dropped) => this.all.delete(dropped));
  private readonly reloads: TimelineReloads;
  private readonly parts: TimelineDependencies;
  private isRetryDue = false;

  constructor(parts: Omit<TimelineDependencies, 'onClose' | 'onLacksFiles'>) {
    const onClose = (closed: Timeline) => {
      closed.rest();
      this.kept.keep(closed);
    };
    this.parts = { ...parts, onClose, onLacksFiles: () => void this.retryLater() };
    this.reloads = new TimelineReloads({
      signal: parts.signal,
      prepare: async (names) => {
        for (const { conversationId } of names) if (conversationId !== undefined) parts.onId(conversationId);
        await parts.listed();
      },
      create: (name) => this.createAgain(name),
      onLoaded: (timeline) => this.keepReloaded(timeline),
      onDrop: (timeline) => this.all.delete(timeline),
    });
  }

  /** The most recently used ones last. */
  get byUse(): readonly Timeline[] {
    return [...this.kept.all, ...this.nowOpen];
  }

  /** The conversation that was opened last, while it is open. */
  get opened(): Timeline | undefined {
    return this.nowOpen.findLast(({ threadSeq }) => threadSeq === undefined);
  }

  /** Keys of the threads that any of them may show. */
  get threadKeys(): readonly string[] {
    return [...this.all].flatMap(({ conversationId = '', roots }) =>
      roots.map((seq) => threadKey(conversationId, seq)),
    );
  }

  private get nowOpen(): readonly Timeline[] {
    const closed = new Set([...this.kept.all, ...this.reloads.loading]);
    return [...this.all].filter((timeline) => !closed.has(timeline));
  }

  open(target: Target, begin: 'latest' | 'unread', threadSeq?: number): Timeline {
    const kept = this.kept.take(target, threadSeq);
    if (kept) {
      void (begin === 'latest' ? kept.showLatest() : kept.showUnreadAgain());
      return kept;
    }
    const timeline = this.create(target, threadSeq);
    if (target.conversationId !== undefined) this.parts.onId(target.conversationId);
    this.all.add(timeline);
    void (begin === 'latest' ? timeline.showLatest() : timeline.showUnread());
    return timeline;
  }

  /** A message that any of them has loaded. */
  find(conversationId: string, seq: number): Message | undefined {
    return [...this.all]
      .flatMap((timeline) =>
        timeline.conversationId === conversationId ? timeline.getSnapshot().messages : [],
      )
      .find((message) => message.seq === seq);
  }

  /** Continues with what the device has kept. */
  restore(timelines: readonly CachedTimeline[]): void {
    for (const one of timelines) {
      const { conversationId, username } = one;
      const timeline = this.create({ conversationId, username }, one.threadSeq, one);
      this.all.add(timeline);
      this.kept.keep(timeline);
    }
  }

  /** Drops closed conversations that are no longer known to be up to date. Undefined: all. */
  forget(conversationId?: string): void {
    this.kept.forget(conversationId);
    this.reloads.cancel(conversationId);
  }

  /**
   * Like `forget`, and then loads their latest messages again, those of the most recently used ones first. The old copies go
   * at once, because they may have messages that were deleted since.
   */
  renew(conversationId?: string): void {
    const names = [...this.kept.forget(conversationId).toReversed(), ...this.reloads.cancel(conversationId)];
    this.reloads.add(names.slice(0, mostKept));
  }

  /** Repeats what could not be loaded. */
  retry(): void {
    for (const timeline of this.all) timeline.retry();
    this.reloads.retry();
  }

  /** Other failures are repeated after the next connection, but this one leaves the connection open. */
  private async retryLater(): Promise<void> {
    const { client, signal } = this.parts;
    if (this.isRetryDue) return;
    this.isRetryDue = true;
    await client.clock.wait(retryDelay, signal);
    this.isRetryDue = false;
    if (!signal.aborted) this.retry();
  }

  private createAgain({ conversationId = '', threadSeq, username }: TimelineName): Timeline {
    // Somebody else may have the name by now.
    const isNamed = username !== undefined && this.parts.list.with(username)?.id === conversationId;
    const timeline = this.create({ conversationId, ...(isNamed && { username }) }, threadSeq);
    this.all.add(timeline);
    return timeline;
  }

  private keepReloaded(timeline: Timeline): void {
    // The user may have opened it meanwhile.
    if (this.byUse.some((one) => one !== timeline && isSame(one, timeline))) this.all.delete(timeline);
    else {
      timeline.rest();
      this.kept.keepAsOldest(timeline);
    }
    this.parts.onLoad();
  }

  private create(target: Target, threadSeq: number | undefined, kept?: CachedTimeline): Timeline {
    const { conversationId } = target;
    return threadSeq === undefined || conversationId === undefined
      ? new Timeline(this.parts, target, kept)
      : new ThreadTimeline(this.parts, { conversationId, threadSeq }, kept);
  }
}
