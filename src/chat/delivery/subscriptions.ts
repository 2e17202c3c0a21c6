import type { SessionStore } from '../auth/sessions/session-store.js';
import type { ChatContext } from '../context/chat-context.js';
import { checkConversationId } from '../context/ids.js';
import type { Caller, ConversationKind } from '../context/types.js';
import type { ConversationStore } from '../conversations/conversation-store.js';
import { ChatError } from '../errors/chat-error.js';
import type { Accesses } from '../membership/access.js';
import type { MessageViews } from '../message-views/message-views.js';
import { readRow } from '../store-access/read-rows.js';
import { tables } from '../tables/tables.js';
import { CatchUp } from './catch-up.js';
import type { SubscribeRequest } from './delivery.js';
import type { Feed } from './feed.js';
import { ResumePosition, type Starts } from './resume-position.js';
import {
  Subscription,
  type SubscriptionDependencies,
  type SubscriptionRegistry,
  type SubscriptionStart,
} from './subscription.js';

const maxCursors = 10_000;
const maxStreams = 100;
/** Maximum number of milliseconds between checks for due heartbeats. Those of one check share a quorum read. */
const longestPause = 500;

export class Subscriptions implements SubscriptionRegistry {
  /** Open subscriptions with the time since which they are idle, in the order of their next heartbeats. */
  private readonly open = new Map<Subscription, number>();
  private timer: NodeJS.Timeout | undefined;
  private closed = false;

  private readonly parts: SubscriptionDependencies;

  constructor(
    private readonly context: ChatContext,
    private readonly feed: Feed,
    sessions: SessionStore,
    conversations: ConversationStore,
    {
      accesses,
      views,
      readers,
      ignored,
      threads,
    }: {
      readonly accesses: Accesses;
      readonly views: MessageViews;
      readonly readers: SubscriptionDependencies['readers'];
      readonly ignored: SubscriptionDependencies['ignored'];
      readonly threads: SubscriptionDependencies['threads'];
    },
    /** Identifies the store. Revisions in resume tokens of another store are meaningless here. */
    private readonly incarnation: () => string,
    private readonly heartbeat: number,
  ) {
    const catchingUp = new CatchUp(context, conversations, accesses, views);
    this.parts = {
      context,
      feed,
      sessions,
      catchingUp,
      accesses,
      readers,
      ignored,
      threads,
      registry: this,
      incarnation,
    };
  }

  /**
   * Yields events from where the caller left off, beginning with a heartbeat, until the signal aborts or
   * `return` is called. Throws SESSION_ENDED or SESSION_EXPIRED when the caller's session ends,
   * STREAMS_TOO_MANY, or SHUTTING_DOWN when the chat closes.
   */
  subscribe(
    caller: Caller,
    request: SubscribeRequest,
    { signal }: { readonly signal?: AbortSignal | undefined } = {},
  ): Subscription {
    return new Subscription(this.parts, caller, request, signal);
  }

  close(): void {
    this.closed = true;
    for (const subscription of this.open.keys()) subscription.end(new ChatError('SHUTTING_DOWN'));
  }

  async enter(
    subscription: Subscription,
    caller: Caller,
    request: SubscribeRequest,
  ): Promise<SubscriptionStart> {
    this.requireOpen();
    const start = await this.position(caller, request);
    this.requireOpen();
    if (this.feed.count(caller.accountId) >= maxStreams) {
      throw new ChatError('STREAMS_TOO_MANY', { retryDelay: 10_000 });
    }
    this.feed.add(caller.accountId, subscription);
    if (this.open.size === 0) {
      this.timer = setInterval(() => this.sendHeartbeats(), Math.min(this.heartbeat / 5, longestPause));
    }
    this.open.set(subscription, performance.now());
    return start;
  }

  idle(subscription: Subscription): void {
    if (this.open.delete(subscription)) this.open.set(subscription, performance.now());
  }

  leave(subscription: Subscription, { accountId }: Caller): void {
    if (!this.open.delete(subscription)) return;
    if (this.open.size === 0) clearInterval(this.timer);
    this.feed.remove(accountId, subscription);
  }

  /** Sends every stream its heartbeat now. That reads its session, and ends the stream if the store does not answer. */
  recheck(): void {
    for (const subscription of this.open.keys()) subscription.sendHeartbeat();
  }

  /** Ends every stream with an error that makes its client resume on another node. */
  dismiss(): void {
    for (const subscription of this.open.keys()) subscription.end(new ChatError('STORE_UNAVAILABLE'));
  }

  private requireOpen(): void {
    if (this.closed) throw new ChatError('SHUTTING_DOWN');
  }

  /** One timer serves all subscriptions, because thousands of timers take megabytes. */
  private sendHeartbeats(): void {
    const now = performance.now();
    for (const [subscription, since] of this.open) {
      if (now - since < this.heartbeat) return;
      this.idle(subscription);
      subscription.sendHeartbeat();
    }
  }

  /** The position between the restored data and all that is new to a subscriber of before. Undefined without a rewind. */
  private async afterRewind(): Promise<ResumePosition | undefined> {
    const rewind = await readRow(this.context.store, tables.rewind.at());
    return rewind && ResumePosition.at(rewind.revision);
  }

  private async position(
    caller: Caller,
    { cursors, resumeToken, kinds = ['direct'], changes = false }: SubscribeRequest,
  ): Promise<SubscriptionStart> {
    const wanted = (start: (kind: ConversationKind) => number): Starts => ({
      ...Object.fromEntries(kinds.map((kind) => [kind, start(kind)])),
      ...(changes && { changes: true }),
    });
    if (cursors.size > 0 && resumeToken !== '') throw new ChatError('CURSORS_AMBIGUOUS');
    if (cursors.size > maxCursors) throw new ChatError('CURSORS_TOO_MANY');
    if (resumeToken !== '') {
      const parsed = ResumePosition.parse(resumeToken);
      if (!parsed) throw new ChatError('RESUME_TOKEN_INVALID');
      if (parsed.accountId !== caller.accountId) throw new ChatError('RESUME_TOKEN_MISMATCH');
      if (parsed.incarnation !== this.incarnation())
        return { position: await this.afterRewind(), starts: wanted(() => 0), resync: true };
      const { revision } = await this.context.store.read([]);
      if (parsed.newest > revision) return { position: undefined, starts: wanted(() => 0), resync: true };
      // Kinds that the earlier stream did not include start with the present.
      const starts = wanted((kind) => parsed.starts[kind] ?? revision);
      const resync =
        kinds.some((kind) => parsed.starts[kind] === undefined) || (changes && !parsed.starts.changes);
      return { position: parsed.position, starts, resync };
    }
    if (cursors.size === 0) return { position: undefined, starts: wanted(() => 0), resync: false };
    for (const id of cursors.keys()) checkConversationId(id);
    const { revision } = await this.context.store.read([]);
    // A group without a cursor is new to the subscriber, who does not want its old messages.
    const starts = wanted((kind) => (kind === 'group' ? revision : 0));
    return { position: ResumePosition.of(cursors), starts, resync: false };
  }
}
