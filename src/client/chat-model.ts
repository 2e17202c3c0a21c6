import type { Folder } from '../model/folder.js';
import { Listeners } from './async/listeners.js';
import { Observable } from './async/observable.js';
import { CacheWriter } from './cache/cache-writer.js';
import { undecryptedIn, type CachedChat, type CacheStore, type Place } from './cache/cached-chat.js';
import type { ChatSession } from './chat-session.js';
import { ClientError } from './client-error.js';
import { CatchUp } from './conversations/catch-up.js';
import { ConversationList, type ListedConversation } from './conversations/conversation-list.js';
import { ListLoader } from './conversations/list-loader.js';
import { ReadMarks, type ReadMarksClient } from './conversations/read-marks.js';
import { ThreadStates } from './conversations/thread-states.js';
import type { EventStream, StreamPosition, StreamState } from './event-stream.js';
import type { OutboxEvent } from './outbox/outbox-delivery.js';
import type { OutboxEntry } from './outbox/outbox-entry.js';
import { People, peopleInConversation } from './people.js';
import { PresenceTracker } from './presence/presence-tracker.js';
import { TypingTracker } from './presence/typing-tracker.js';
import type { ThreadName } from './rpc/thread-client.js';
import { parseThreadKey } from './rules/thread-key.js';
import { BlockedPeople } from './state/blocked-people.js';
import { buildSnapshot, type ConnectionView } from './state/chat-snapshot.js';
import { Deliveries } from './state/deliveries.js';
import { ModelCache } from './state/model-cache.js';
import { OwnQuietHours } from './state/own-quiet-hours.js';
import { Timelines } from './state/timelines.js';
import { Withdrawals } from './state/withdrawals.js';
import type { Timeline } from './timeline.js';
import type { ChatEvent, ConversationKind, Message, OutboxTarget, Target } from './types.js';

/** Number of events between two calls of `giveWay`. */
const eventsInARow = 8;

export type ChatModelOptions = {
  /** Maximum of messages that an open conversation keeps in memory. Default: 500. */
  readonly windowSize?: number;
  /** Messages or conversations in one request; at most 200. Default: 50. */
  readonly pageSize?: number;
  /** Whether the user interface can show groups. Without it, the model has none. Default: false. */
  readonly groups?: boolean;
  /** Whether the user interface shows threads. Without it, answers stand in the conversation, as replies. Default: false. */
  readonly threads?: boolean;
  /**
   * Waits for another task, between events that arrive together. React takes 50 renderings in one task for an endless
   * loop. Default: does not wait.
   */
  readonly giveWay?: () => Promise<void>;
  /** Where this device keeps what the model shows. Default: nowhere. */
  readonly texts?: CacheStore | undefined;
  /** What it has kept, to begin with. */
  readonly kept?: CachedChat | undefined;
};

/** Events after which something must not be shown any more. */
const erasing = new Set([
  'messageDeleted',
  'messageChanged',
  'conversationLeft',
  'accountDeleted',
  'blocksChanged',
  'resync',
]);

/**
 * What a user interface shows of one session. It receives events and the results of sending, and passes them to the parts
 * that keep the data: `ConversationList` and its `ListLoader`, a `Timeline` for each open conversation, `Deliveries` for
 * what was sent from here. `ChatSnapshot` has what is shown beside the open conversations.
 */
export class ChatModel {
  private readonly view = new Observable(() =>
    buildSnapshot(
      {
        connection: this.connection,
        current: this.loader.loaded,
        hasMore: this.loader.hasMore,
        ...(this.loader.moreArchived && { moreArchived: true }),
      },
      this.list,
      this.session.outbox.entries,
    ),
  );
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;
  /** The display names of people. */
  readonly people: People;
  readonly writing: TypingTracker;
  readonly blocked: BlockedPeople;
  readonly quiet: OwnQuietHours;
  readonly presence: PresenceTracker;
  /** The threads of the loaded messages. Empty without the option `threads`. */
  readonly threads: ThreadStates;
  private readonly hasThreads: boolean;
  private readonly giveWay: ChatModelOptions['giveWay'];
  private readonly list: ConversationList;
  private readonly loader: ListLoader;
  private readonly timelines: Timelines;
  private readonly keeper: CacheWriter | undefined;
  /** Has the token, which scripts in the page must not reach. */
  #stream: EventStream | undefined;
  /** Where the events begin. Undefined: now. */
  private readonly from: StreamPosition | undefined;
  /** What is shown is from an earlier time, and the events since then are not read. */
  private isOutdated = false;
  /** Conversations whose cached messages are decrypted again, once, after the first connection. */
  private undecrypted: string[] = [];
  /** The log of sent messages has missed events. */
  private isSentStale = false;
  private readonly deliveries: Deliveries;
  /** Conversations that were marked from a message since they were opened. Their timelines read nothing. */
  private readonly keptUnread = new Set<string>();
  private readonly marks: ReadMarks;
  private readonly withdrawals: Withdrawals;
  private readonly listeners = new Listeners<ChatEvent>();
  private readonly stop = new AbortController();
  private readonly catchingUp = new CatchUp();
  private readonly kinds: readonly ConversationKind[];
  private connection: ConnectionView = { state: 'connecting' };
  private running: Promise<void> | undefined;
  private connected: () => void = () => undefined;
  private readonly firstConnected = new Promise<void>((resolve) => {
    this.connected = resolve;
  });
  private unlisten: (() => void)[] = [];

  constructor(
    private readonly session: ChatSession,
    {
      windowSize = 500,
      pageSize = 50,
      groups = false,
      threads: hasThreads = false,
      giveWay,
      texts,
      kept,
    }: ChatModelOptions = {},
  ) {
    const { client, outbox, saved } = session;
    const { signal } = this.stop;
    this.kinds = groups ? ['direct', 'group'] : ['direct'];
    this.people = new People(client, signal);
    this.presence = new PresenceTracker(client, signal);
    const send = async (key: string) => {
      const { conversationId, threadSeq } = parseThreadKey(key);
      await client.signalTyping(conversationId, { threadSeq, signal, patience: 0 });
    };
    this.writing = new TypingTracker({ clock: client.clock, signal, send, hasThreads });
    this.blocked = new BlockedPeople(client, signal);
    this.quiet = new OwnQuietHours(client, signal);
    this.list = new ConversationList(
      saved.accountId,
      (id) => this.blocked.has(id),
      hasThreads ? (id, news) => this.threads.newsIn(id, news) : undefined,
      (id, isLive) => {
        this.marks.forget(id);
        if (isLive) this.keptUnread.add(id);
      },
    );
    this.hasThreads = hasThreads;
    this.giveWay = giveWay;
    this.loader = new ListLoader({
      client: {
        clock: client.clock,
        random: client.random,
        listConversations: async (request, options) =>
          this.people.with(client.listConversations(request, options), peopleInConversation),
      },
      list: this.list,
      pageSize,
      kinds: this.kinds,
      signal,
      onChange: () => {
        // The servers may not have these cursors yet.
        for (const [id, seq] of this.marks.unsent) this.list.readHere(id, seq);
        this.changed();
      },
      onRefused: (error) => this.setConnection({ state: 'ended', error }),
    });
    const markRead: ReadMarksClient['markRead'] = async ({ conversationId: key, seq }, options) => {
      const { conversationId, threadSeq } = parseThreadKey(key);
      const known = this.list.get(conversationId);
      const markVersion = known ? (known.markVersion ?? 0) : undefined;
      if (threadSeq) await this.threads.send({ conversationId, threadSeq, seq }, options);
      else await client.markRead({ conversationId, seq, threads: hasThreads, markVersion }, options);
    };
    this.marks = new ReadMarks({ clock: client.clock, markRead }, signal);
    this.threads = new ThreadStates({
      calls: client.threads,
      list: this.list,
      marks: this.marks,
      signal,
      used: () => this.timelines.threadKeys,
      onChange: () => {
        this.changed();
        if (this.loader.loaded) this.loader.loadMissing();
      },
    });
    this.timelines = new Timelines({
      client,
      accountId: saved.accountId,
      outbox,
      people: this.people,
      list: this.list,
      threads: this.threads,
      hasThreads,
      connected: this.firstConnected,
      catchingUp: this.catchingUp,
      listed: () => this.loader.settled(),
      signal,
      windowSize,
      pageSize,
      markRead: (id, seq) => {
        if (!this.keptUnread.has(id) || !this.list.get(id)?.unreadFromSeq) this.markRead(id, seq);
      },
      onId: (conversationId) => this.loader.find(conversationId),
      onLoad: () => this.keeper?.changed(),
    });
    const { list, loader, timelines, people, blocked, marks, threads } = this;
    this.deliveries = new Deliveries({ list, loader, timelines: timelines.all });
    this.withdrawals = new Withdrawals(outbox, saved.accountId);
    const { clock } = client;
    const memory = new ModelCache({
      clock,
      list,
      people,
      blocked,
      marks,
      threads,
      deliveries: this.deliveries,
    });
    const { generation } = client.rewinds;
    session.history.lookUp = (id, seq) => timelines.find(id, seq);
    if (kept && (kept.overview.position.generation ?? 0) !== generation) this.isOutdated = true;
    else if (kept) {
      memory.restore(kept);
      this.undecrypted = undecryptedIn(kept);
      timelines.restore(kept.timelines);
      if (memory.isFresh(kept)) this.from = { ...kept.overview.position, generation };
      else this.isOutdated = true;
    }
    if (!texts) return;
    const read = () => this.#stream && memory.read(this.#stream.position, timelines.byUse);
    this.keeper = new CacheWriter({ texts, clock, signal, read }, kept?.timelines);
  }

  /** Starts receiving events and sending messages. */
  start(): void {
    if (this.running) return;
    this.unlisten = [
      this.session.client.rewinds.subscribe(() => this.rewind()),
      this.session.outbox.on((event) => this.onOutbox(event)),
      this.session.client.extend(({ encryption }) =>
        encryption.onChange((conversationId) => this.apply({ type: 'resync', conversationId })),
      ),
      this.blocked.subscribe(() => {
        // Until now, new messages were counted by the earlier blocks.
        if (!this.loader.loaded) return;
        this.list.wantAll();
        this.loader.loadMissing();
      }),
      this.session.onEnded((error) => this.setConnection({ state: 'ended', error })),
    ];
    this.blocked.start(this);
    this.quiet.start(this);
    this.isSentStale = !this.from;
    this.running = this.follow();
    this.session.start();
  }

  /** Ends all running work. Idempotent. */
  async close(): Promise<void> {
    const marked = this.marks.finish();
    this.stop.abort();
    for (const end of this.unlisten.splice(0)) end();
    await Promise.all([marked, this.running, this.loader.settled(), this.session.close()]);
  }

  /**
   * Opens a conversation, and keeps it up to date until it is closed. It begins with the latest messages, or with `unread` at
   * the first unread one.
   */
  open(target: Target, { begin = 'latest' }: { readonly begin?: 'latest' | 'unread' } = {}): Timeline {
    this.keptUnread.delete(target.conversationId ?? this.list.with(target.username)?.id ?? '');
    return this.timelines.open(target, begin);
  }

  /** Opens a thread like a conversation, also one without answers yet. Needs the option `threads`. */
  openThread(
    { conversationId, threadSeq }: ThreadName,
    { begin = 'latest' }: { readonly begin?: 'latest' | 'unread' } = {},
  ): Timeline {
    return this.timelines.open({ conversationId }, begin, threadSeq);
  }

  /** The conversation that was opened last, and where the user reads in it. */
  get reading(): { readonly conversationId: string; readonly place: Place | undefined } | undefined {
    const { conversationId, place } = this.timelines.opened ?? {};
    return conversationId === undefined ? undefined : { conversationId, place };
  }

  /** The position after the last event. Undefined without a connection, and while missed events arrive. */
  get position(): StreamPosition | undefined {
    const isLive = this.connection.state === 'connected' && !this.catchingUp.isRunning;
    const position = isLive ? this.#stream?.position : undefined;
    return position?.resumeToken ? position : undefined;
  }

  /** When the last event or heartbeat arrived, by this device's clock. Undefined before the first one. */
  get syncTime(): number | undefined {
    return this.#stream?.heardTime;
  }

  /** Adds conversations of an offline copy to the list, until the next connection. */
  listOffline(conversations: readonly ListedConversation[]): void {
    if (this.connection.state === 'connected' || conversations.length === 0) return;
    this.list.addOld(conversations);
    this.changed();
  }

  /** Sets the folders of the snapshot and the cache. Sends nothing to the servers. */
  showFolders(folders: readonly Folder[]): void {
    this.list.folders = folders;
    this.changed();
  }

  /** Loads more of the list. Throws ClientError. */
  async loadMore(): Promise<void> {
    await this.loader.loadMore();
  }

  /** Moves the read cursor locally at once, and on the servers as soon as one can be reached. */
  markRead(conversationId: string, seq: number): void {
    const known = this.list.get(conversationId);
    if (known && seq <= known.readSeq) return;
    this.marks.mark(conversationId, seq, known?.group !== undefined);
    // A conversation that is not in the list yet has nothing to update.
    if (!known) return;
    this.list.readHere(conversationId, seq);
    this.changed();
  }

  /**
   * Removes the user's mark of a conversation as unread. Call this when the conversation is opened or looked
   * at again.
   */
  endMark(conversationId: string): void {
    this.keptUnread.delete(conversationId);
    const known = this.list.get(conversationId);
    if (!known?.markedUnread) return;
    this.marks.mark(conversationId, known.readSeq);
    this.list.unmark(known);
    this.changed();
  }

  /**
   * Resolves once the servers have all read cursors. Wait for it before marking a conversation as unread,
   * because a later cursor would remove the mark.
   */
  async settleReading(): Promise<void> {
    await this.marks.finish();
  }

  /**
   * Calls the listener with each event, after the model has applied it. Returns a function that removes the
   * listener.
   */
  on(listener: (event: ChatEvent) => void): () => void {
    return this.listeners.add(listener);
  }

  /** Forwards messages to another conversation, in their order. Throws the errors of `Outbox.add`. */
  async forward(messages: readonly Message[], target: OutboxTarget): Promise<void> {
    for (const { conversationId, seq, text } of messages) {
      await this.session.outbox.add({ target, text, forward: { conversationId, seq } });
    }
  }

  /** Removes a message from the outbox, so that it is not sent. Throws errors of the outbox's storage. */
  async withdraw(entry: OutboxEntry): Promise<void> {
    await this.withdrawals.withdraw(entry);
  }

  /** Resolves once this device has kept what the model shows. */
  async keep(): Promise<void> {
    await this.keeper?.finish();
  }

  private async follow(): Promise<void> {
    const { kinds } = this;
    const onState = (state: StreamState) => this.onState(state);
    const wanted = {
      kinds,
      changes: true,
      live: true,
      readers: true,
      personal: true,
      threads: this.hasThreads,
      skipUnreadable: true,
    };
    const onCaughtUp = () => this.catchingUp.finish();
    this.#stream = this.session.subscribe({ ...wanted, from: this.from, onState, onCaughtUp });
    try {
      let count = 0;
      for await (const event of this.#stream.events(this.stop.signal)) {
        this.apply(event);
        count += 1;
        if (this.giveWay && count % eventsInARow === 0) await this.giveWay();
      }
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      this.setConnection({ state: 'ended', error });
    }
  }

  private onState(state: StreamState): void {
    if (this.connection.state === 'ended') return;
    if (state.state === 'connected' && this.loader.loaded) this.list.dropOld();
    this.setConnection(state);
    if (state.state !== 'connected') {
      this.catchingUp.interrupt();
      return;
    }
    this.connected();
    if (this.isOutdated) this.apply({ type: 'resync', conversationId: undefined });
    this.isOutdated = false;
    if (this.undecrypted.length > 0)
      this.session.client.extend(({ encryption }) => encryption.retry(this.undecrypted.splice(0)));
    if (this.isSentStale) void this.refreshSent();
    this.people.refresh();
    this.presence.refresh();
    void this.marks.flush();
    this.timelines.retry();
    this.threads.retry();
    this.deliveries.recheck();
    this.loader.loadMissing();
  }

  private async refreshSent(conversationId?: string): Promise<void> {
    const { sent, client } = this.session;
    if (conversationId === undefined) this.isSentStale = false;
    if (!(await sent.refresh(client, this.stop.signal, conversationId))) this.isSentStale = true;
  }

  /** Forgets all message numbers at once, so that nothing acts on them. The stream's resync loads everything again. */
  private rewind(): void {
    this.marks.clear();
    this.threads.clear();
    this.deliveries.forget(undefined);
    this.list.rewind();
    this.loader.reset();
    for (const timeline of this.timelines.all) timeline.rewind();
    this.changed();
  }

  private setConnection(connection: ConnectionView): void {
    this.connection = connection;
    this.changed();
  }

  private apply(event: ChatEvent): void {
    // It changes nothing that the model shows.
    if (event.type === 'call') {
      this.listeners.call(event);
      return;
    }
    if (event.type !== 'typing' || !this.blocked.has(event.accountId)) this.writing.apply(event);
    if (event.type === 'typing') return;
    if (event.type === 'presence') {
      this.presence.apply(event);
      return;
    }
    if (event.type === 'blocksChanged') {
      this.outdate();
      // The counts of reactions leave out blocked people.
      for (const timeline of this.timelines.all) void timeline.reload();
    }
    // Somebody else can get the name.
    if (event.type === 'accountDeleted') this.timelines.forget(event.conversationId);
    if (event.type === 'resync') {
      this.deliveries.forget(event.conversationId);
      void this.refreshSent(event.conversationId);
      if (event.conversationId === undefined) {
        this.loader.reset();
        this.outdate();
        for (const { conversationId: id } of this.timelines.all) if (id !== undefined) this.list.want(id);
      } else {
        this.list.want(event.conversationId);
        this.outdate(event.conversationId);
      }
    }
    if (event.type === 'conversationLeft') {
      this.timelines.forget(event.conversationId);
      this.deliveries.leave(event.conversationId);
      this.marks.forget(event.conversationId);
    }
    if (event.type === 'message') {
      this.deliveries.confirm(event.message);
      this.withdrawals.see(event.message);
    }
    this.session.sent.apply(event);
    this.list.apply(event);
    if (this.hasThreads) this.threads.apply(event);
    for (const timeline of this.timelines.all) timeline.apply(event);
    this.changed();
    if (erasing.has(event.type)) this.keeper?.changed(true);
    this.loader.loadMissing();
    this.listeners.call(event);
  }

  /** Drops closed conversations. A device that keeps them for reading without a network gets new copies. */
  private outdate(conversationId?: string): void {
    if (this.keeper) this.timelines.renew(conversationId);
    else this.timelines.forget(conversationId);
  }

  private onOutbox(event: OutboxEvent): void {
    if (event.type === 'stored') this.deliveries.add(event.message, event.entry);
    if (event.type === 'changeStored')
      for (const timeline of this.timelines.all) timeline.confirm(event.changeEntry, event.message);
    this.changed();
  }

  private changed(): void {
    this.view.changed();
    this.keeper?.changed();
    for (const timeline of this.timelines.all) timeline.changed();
  }
}
