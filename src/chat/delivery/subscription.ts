import { reaches } from '../context/reach.js';
import {
  continueRequest,
  withLocalReads,
  withReadBarrier,
  type ScopeRunner,
} from '../../storage/kv/read-barrier.js';
import type { SessionStore } from '../auth/sessions/session-store.js';
import type { IgnoredReactions } from '../blocking/ignored-reactions.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import type { ChatContext } from '../context/chat-context.js';
import { isGroupId } from '../context/ids.js';
import type { Caller, Event, EventBody, FeatureEvent, Time } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { noKeywords } from '../keywords/keyword-matcher.js';
import { readKeywords } from '../keywords/keyword-store.js';
import type { Accesses } from '../membership/access.js';
import { isReadable } from '../tables/readable-ranges.js';
import { tables } from '../tables/tables.js';
import type { ThreadEvents } from '../threads/thread-events.js';
import { showsThreads } from '../threads/threads.js';
import type { ReadReceiptStore } from '../unread/read-receipt-store.js';
import { joinAll, readOwn } from './catch-up-scope.js';
import type { CatchUp } from './catch-up.js';
import type { SubscribeRequest, TakenStream, Taker } from './delivery.js';
import type { FeedBatch, FeedChange } from './feed-change.js';
import { FeedQueue } from './feed-queue.js';
import type { Feed } from './feed.js';
import { withKeywordHit } from './keyword-events.js';
import { LiveSteps, preparedMessages, type LiveStep } from './live-steps.js';
import { ResumePosition, type Starts } from './resume-position.js';
import { wants, type Subscriber } from './subscriber.js';

/**
 * Approximate maximum of bytes that wait for a subscriber. A slower one discards them and reads the store
 * again.
 */
const queueLimit = 1_048_576;
/** Maximum number of signals that wait for a subscriber. The oldest are dropped. */
const mostSignals = 16;

export type SubscriptionDependencies = {
  readonly context: ChatContext;
  readonly feed: Feed;
  readonly sessions: SessionStore;
  readonly catchingUp: CatchUp;
  readonly accesses: Accesses;
  readonly readers: Pick<ReadReceiptStore, 'position'>;
  readonly ignored: IgnoredReactions;
  readonly threads: ThreadEvents;
  readonly registry: SubscriptionRegistry;
  /** Identifies the store, so that resume tokens of another one are recognised. */
  readonly incarnation: () => string;
};

/** Knows the open subscriptions. */
export interface SubscriptionRegistry {
  /** Adds a subscription, which then receives changes and heartbeats. Throws if a limit is reached. */
  enter(subscription: Subscription, caller: Caller, request: SubscribeRequest): Promise<SubscriptionStart>;
  /** Call this when the subscription has nothing to deliver: it then gets a heartbeat after a while. */
  idle(subscription: Subscription): void;
  leave(subscription: Subscription, caller: Caller): void;
}

/** Where a subscription starts. `position`: undefined starts with the present. */
export type SubscriptionStart = {
  readonly position: ResumePosition | undefined;
  readonly starts: Starts;
  readonly resync: boolean;
};

type Events = AsyncGenerator<Event> | Generator<Event>;
type Next = IteratorResult<Event, undefined>;

/**
 * Delivers events to one subscriber. It catches up from the store first, and then follows the feed. Whenever
 * it may have missed a change, it catches up again.
 *
 * This is a hand-written iterator to save memory: most subscribers are idle, and nested generators with a
 * timer for each took three times as much.
 */
export class Subscription implements Subscriber, TakenStream<Event> {
  readonly groups: boolean;
  readonly changes: boolean;
  readonly personal: boolean;
  readonly threads: boolean;
  readonly directThreads: boolean;
  readonly liveAccount: string | undefined;
  readonly readersFor: string | undefined;
  private queue: FeedQueue | undefined;
  /** Signals come in bursts, and their receiver has to wait until a lost one is repeated. */
  private signals: FeatureEvent[] | undefined;
  private behind = true;
  private ended: ChatError | undefined;
  private heartbeatDue = false;
  /** Receives the next event. */
  private waiting: Taker<Event> | undefined;
  /** Whether `look` is running. */
  private looking = false;
  /** The events that are being delivered. */
  private delivering: Events | undefined;
  private over = false;
  /** All changes up to this revision were delivered while catching up. */
  private caughtUp = 0;
  /** True once all existing conversations are registered with the feed. */
  private joined = false;
  /** The feed has skipped changes, among which may be the end of this session. */
  private unsure = false;
  /** Nothing more is delivered until the caller has been checked again. */
  private doubted = false;
  /** When the session expires. */
  private expireTime: Time = 0;
  /** Created when needed, because most subscribers are idle. */
  private steps: LiveSteps | undefined;
  private position: ResumePosition | undefined;
  private keywords = noKeywords;
  starts: Starts = {};

  constructor(
    private readonly parts: SubscriptionDependencies,
    readonly caller: Caller,
    request: SubscribeRequest,
    /** Ends the subscription when it aborts. */
    private readonly signal: AbortSignal | undefined,
  ) {
    this.groups = request.kinds?.includes('group') ?? false;
    this.changes = request.changes ?? false;
    this.personal = request.personal ?? false;
    this.threads = request.threads ?? false;
    this.directThreads = request.directThreads ?? false;
    this.liveAccount = request.live ? caller.accountId : undefined;
    this.readersFor = request.readers ? caller.accountId : undefined;
    this.delivering = this.begin(request, continueRequest());
    signal?.addEventListener('abort', this);
    if (signal?.aborted) this.finish();
  }

  get homeId(): string | undefined {
    return this.caller.homeId;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  /** Call this again only after the promise has resolved. */
  async next(): Promise<Next> {
    return new Promise((resolve, reject) => this.take({ resolve, reject }));
  }

  take(taker: Taker<Event>): void {
    this.waiting = taker;
    if (this.delivering || this.looking || !this.isIdle()) this.wake();
    else this.parts.registry.idle(this);
  }

  /** Ends the subscription at any time. A waiting taker gets the end of the stream. */
  async return(): Promise<Next> {
    this.finish();
    const { waiting } = this;
    this.waiting = undefined;
    waiting?.resolve({ done: true, value: undefined });
    return Promise.resolve({ done: true, value: undefined });
  }

  /** Called when the signal aborts. */
  handleEvent(): void {
    void this.return();
  }

  offer(batch: FeedBatch): void {
    if (this.passOn(batch) || this.passMessages(batch)) return;
    if (!this.behind) {
      this.queue ??= new FeedQueue();
      this.queue.push(batch);
      if (this.queue.bytes > queueLimit) this.fallBehind();
    }
    if (batch.changes.some((change) => this.endsSession(change))) this.end(new ChatError('SESSION_ENDED'));
    this.wake();
  }

  /** Delivers a short-lived event only to an idle subscriber, except for the signals of features, which wait for the others. */
  whisper(body: EventBody): void {
    const about = body.type === 'feature' ? body : body.type === 'typing' ? body.typing : undefined;
    if (about && !reaches(this.caller, about.conversationId)) return;
    if (body.type === 'feature') {
      this.signals = [...(this.signals ?? []), body].slice(-mostSignals);
      this.wake();
      return;
    }
    const waiting = this.readyTaker();
    if (!waiting) return;
    this.waiting = undefined;
    waiting.resolve({ done: false, value: { body, resumeToken: '' } });
  }

  drop(conversationId: string): void {
    this.queue?.drop(conversationId);
  }

  reset(): void {
    this.joined = false;
    this.unsure = true;
    this.fallBehind();
    this.wake();
  }

  doubt(): void {
    this.doubted = true;
    this.wake();
  }

  /** Ends the subscription with an error. */
  end(error: ChatError): void {
    this.ended ??= error;
    this.wake();
  }

  /** Sends a heartbeat unless another event is waiting. */
  sendHeartbeat(): void {
    this.heartbeatDue = true;
    this.wake();
  }

  /**
   * Fast path: passes a single message directly to an idle subscriber. Most events are of this kind, and a
   * large group has many subscribers. Returns false if the event has to be queued.
   */
  private passOn({ revision, changes }: FeedBatch): boolean {
    const [change] = changes;
    const waiting = changes.length === 1 && this.readyTaker();
    if (!waiting || !change || !this.isForAll(change) || !change.body) return false;
    if (revision <= this.caughtUp || !wants(this, change.conversationId)) return false;
    this.position = ResumePosition.at(revision);
    this.waiting = undefined;
    waiting.resolve({ done: false, value: this.event(change.body, this.position) });
    return true;
  }

  /** The same for several messages, which a busy store commits together. What the taker leaves waits for it. */
  private passMessages(batch: FeedBatch): boolean {
    if (!this.readyTaker() || batch.revision <= this.caughtUp) return false;
    const steps = preparedMessages(batch, this);
    if (!steps) return false;
    const events = this.eventsOf(batch, steps);
    for (let taker = this.idleTaker(); taker; taker = this.idleTaker()) {
      const next = events.next();
      if (next.done) return true;
      this.waiting = undefined;
      taker.resolve(next);
    }
    this.delivering = events;
    return true;
  }

  /** The taker, if it may get an event directly: nothing comes before it, and its session has not expired. */
  private readyTaker(): Taker<Event> | undefined {
    if (this.delivering || !this.isIdle() || this.parts.context.now() >= this.expireTime) return undefined;
    return this.idleTaker();
  }

  private idleTaker(): Taker<Event> | undefined {
    return this.looking ? undefined : this.waiting;
  }

  /** Whether everybody who may read the conversation gets the same event. */
  private isForAll(change: FeedChange): change is FeedChange & { readonly type: 'message' | 'updated' } {
    if (change.type !== 'updated') return change.type === 'message';
    const { conversationId, seq, annotation } = change;
    const { feed, ignored } = this.parts;
    const isCounted = annotation !== undefined && annotation.emojis.length > 0 && isGroupId(conversationId);
    if (isCounted && !ignored.blocks.blocksNobody(this.caller.accountId)) return false;
    return this.changes && isReadable(feed.readable(conversationId, this), seq);
  }

  private wake(): void {
    if (this.waiting && !this.looking) void this.look();
  }

  /** Passes the next event to the waiting taker, or leaves it waiting if there is none. */
  private async look(): Promise<void> {
    this.looking = true;
    let told: Next | undefined;
    let failure: { readonly error: unknown } | undefined;
    try {
      const event = await withLocalReads(() => this.find());
      if (event) told = { done: false, value: event };
      else if (this.over) told = { done: true, value: undefined };
    } catch (error) {
      failure = { error };
      this.finish();
    }
    this.looking = false;
    const { waiting } = this;
    if (!waiting) return;
    if (!told && !failure) {
      // Check again: something may have happened since `find` returned.
      if (this.isIdle()) this.parts.registry.idle(this);
      else this.wake();
      return;
    }
    this.waiting = undefined;
    if (told) waiting.resolve(told);
    else waiting.reject(failure?.error);
  }

  /** The next event; undefined if there is none or the subscription has ended. */
  private async find(): Promise<Event | undefined> {
    while (!this.over) {
      if (!this.delivering) {
        if (this.ended) throw this.ended;
        // The session may have been extended by its use: read it again.
        if (this.parts.context.now() >= this.expireTime) {
          this.expireTime = await this.recheck();
        }
        if (this.doubted) {
          this.doubted = false;
          await this.recheck();
          continue;
        }
        this.delivering = this.more();
        if (!this.delivering) return undefined;
      }
      const next = await this.delivering.next();
      if (!next.done) return next.value;
      this.delivering = undefined;
    }
    return undefined;
  }

  private isIdle(): boolean {
    if (this.doubted) return false;
    return !this.ended && !this.behind && !this.queue && !this.signals && !this.heartbeatDue && !this.over;
  }

  private more(): Events | undefined {
    if (this.behind) return this.catchUp();
    const batch = this.queue?.shift();
    if (batch) {
      if (this.queue?.isEmpty) this.queue = undefined;
      return this.live(batch);
    }
    this.position = ResumePosition.at(Math.max(this.parts.feed.revision, this.caughtUp));
    if (this.heartbeatDue) return this.heartbeat();
    return this.signals && this.waitingSignals();
  }

  /** One at a time, so that everything else comes first. */
  private *waitingSignals(): Generator<Event> {
    const [signal, ...rest] = this.signals ?? [];
    this.signals = rest.length > 0 ? rest : undefined;
    // The subscriber may have been removed from the group while the signal waited (G11).
    const isMember = signal && this.parts.feed.part(signal.conversationId, this) !== undefined;
    if (isMember) yield { body: signal, resumeToken: '' };
  }

  private finish(): void {
    if (this.over) return;
    this.over = true;
    this.signal?.removeEventListener('abort', this);
    this.parts.registry.leave(this, this.caller);
  }

  /** `inRequest` gives the start the barrier of the call that subscribes, so all later reads include it too (G6). */
  private async *begin(request: SubscribeRequest, inRequest: ScopeRunner): AsyncGenerator<Event> {
    const { context, sessions, registry } = this.parts;
    const { position, starts, resync } = await inRequest(() => registry.enter(this, this.caller, request));
    this.starts = starts;
    // The subscription ended while it was being registered. Remove it, because nobody else will.
    if (this.over) {
      registry.leave(this, this.caller);
      return;
    }
    this.expireTime = await inRequest(() => sessions.checkReader(this.caller));
    this.position = position ?? ResumePosition.at((await context.store.read([])).revision);
    yield this.event({ type: 'heartbeat' }, this.position);
    if (resync) yield this.event({ type: 'resync', conversationId: undefined }, this.position);
  }

  /** Takes a new barrier, so it also ends the subscription on a node that is cut off. Returns when the session expires. */
  private recheck(): Promise<Time> {
    return withReadBarrier(() => this.parts.sessions.checkReader(this.caller));
  }

  private async *heartbeat(): AsyncGenerator<Event> {
    this.heartbeatDue = false;
    const { position } = this;
    this.expireTime = await this.recheck();
    yield this.event({ type: 'heartbeat' }, position);
  }

  /** An event with a resume token for `position`; undefined: the token would be too long, and stays empty. */
  private event(body: EventBody, position: ResumePosition | undefined): Event {
    const { accountId } = this.caller;
    const resumeToken = position?.token(accountId, this.parts.incarnation(), this.starts) ?? '';
    return { body: withKeywordHit(body, accountId, this.keywords), resumeToken };
  }

  private async loadKeywords(): Promise<void> {
    if (this.personal) this.keywords = await readKeywords(this.parts.context.store, this.caller.accountId);
  }

  private fallBehind(): void {
    this.behind = true;
    this.queue = undefined;
  }

  private endsSession(change: FeedChange): boolean {
    return change.type === 'sessionEnded' && change.sessionId === this.caller.sessionId;
  }

  /** Delivers everything that the store has up to one revision. Later changes arrive in the queue. */
  private async *catchUp(): AsyncGenerator<Event> {
    const { catchingUp, feed } = this.parts;
    this.behind = false;
    if (this.unsure) {
      this.unsure = false;
      await this.recheck();
    }
    const before = this.position ?? ResumePosition.at(0);
    // Register first, so that no change after the revision read below is missed.
    if (!this.joined) {
      // Set this before reading: if the feed skips changes meanwhile, `reset` makes it false again.
      this.joined = true;
      await joinAll(this.parts, this);
    }
    const [{ conversations, revision }, lists] = await Promise.all([
      readOwn(this.parts, this),
      this.parts.feed.events.lastChanges(this.parts.context.store, this),
      this.loadKeywords(),
    ]);
    this.caughtUp = revision;
    // Keep the old position, so that these events are delivered again if the subscriber misses them.
    for (const { body, changed } of lists) {
      if (changed > before.find('').base && changed <= revision) yield this.event(body, before);
    }
    const sorted = conversations.sort((a, b) => (a.id < b.id ? -1 : 1));
    let reached: ResumePosition | undefined = before;
    for (const { id, newest } of sorted) {
      const from = this.from(before, id);
      if (from.seq === undefined && newest <= from.base) continue;
      await yieldToEventLoop();
      const wanted = {
        until: revision,
        changes: this.changes,
        personal: this.personal,
        threads: showsThreads(this, id),
      };
      const leave = (at: number): boolean => feed.leave(id, this, at);
      for await (const { body, seq } of catchingUp.run(this.caller, id, from, wanted, leave)) {
        if (this.over) return;
        if (this.ended) throw this.ended;
        if (seq !== undefined) reached = before.within(id, seq, revision);
        yield this.event(body, reached);
      }
    }
    if (this.over) return;
    this.position = ResumePosition.at(revision);
    // The heartbeat carries the new position, so that the subscriber does not catch up on the same again.
    yield this.event({ type: 'heartbeat' }, this.position);
  }

  /** Where delivery continues in a conversation. */
  private from(
    position: ResumePosition,
    id: string,
  ): { readonly base: number; readonly seq: number | undefined } {
    const { base, seq } = position.find(id);
    const start = this.starts[isGroupId(id) ? 'group' : 'direct'] ?? 0;
    return { base: seq === undefined ? Math.max(base, start) : base, seq };
  }

  private async *live(batch: FeedBatch): AsyncGenerator<Event> {
    if (batch.changes.some((one) => one.type === 'list' && one.event === tables.keywords.changeEvent))
      await this.loadKeywords();
    this.steps ??= new LiveSteps(this.parts, this);
    yield* this.eventsOf(batch, await this.steps.of(batch, this.caughtUp));
  }

  private *eventsOf(batch: FeedBatch, steps: readonly LiveStep[]): Generator<Event> {
    const before = this.position ?? ResumePosition.at(0);
    let reached: ResumePosition | undefined = before;
    for (const [i, { body, conversationId, seq }] of steps.entries()) {
      const last = i === steps.length - 1;
      // Skip messages from before the subscriber joined, and those not delivered before it had to leave.
      if (seq !== undefined && !isReadable(this.parts.feed.readable(conversationId, this), seq)) continue;
      // Include the last event in its own token, so that it is never delivered twice.
      if (last) reached = ResumePosition.at(Math.max(batch.revision, this.caughtUp));
      else if (seq !== undefined) reached = before.within(conversationId, seq, batch.revision);
      yield this.event(body, reached);
    }
    this.position = ResumePosition.at(Math.max(batch.revision, this.caughtUp));
  }
}
