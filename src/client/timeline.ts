import type { EditBase } from '../model/edit-base.js';
import { isInConversation, threadCountsOf } from '../model/threads.js';
import { LoadQueue } from './async/load-queue.js';
import { Observable } from './async/observable.js';
import { cachedWindows, messagesIn, type CachedTimeline, type Place } from './cache/cached-chat.js';
import type { ChatClient } from './chat-client.js';
import { ClientError } from './client-error.js';
import type { Bound } from './codec/encode.js';
import { Missed, type CatchUp } from './conversations/catch-up.js';
import type { ConversationList, ListedConversation } from './conversations/conversation-list.js';
import { MessageWindow, type WindowState } from './conversations/message-window.js';
import { Quotes, type Quote } from './conversations/quotes.js';
import type { ThreadStates } from './conversations/thread-states.js';
import type { Outbox } from './outbox.js';
import { affects, withChanges, type MessageChange } from './outbox/outbox-change.js';
import { hasLostUrgency, type ChangeEntry, type OutboxEntry } from './outbox/outbox-entry.js';
import type { OutboxExtras } from './outbox/outbox-storage.js';
import { peopleInMessage, type People } from './people.js';
import { groupNameOf, isSameName, isWith, personIn } from './rules/conversation-names.js';
import { withMarks, withOwnReaction, withOwnVote } from './rules/message-changes.js';
import { optionIdOf, pollIn } from './rules/poll-changes.js';
import { checkText } from './rules/text-validation.js';
import type { ChatEvent, Message, OutboxTarget, Page, Target } from './types.js';

/** The parts of the model that a timeline uses. */
export type TimelineDependencies = {
  readonly client: ChatClient;
  /** The user's account id. */
  readonly accountId: string;
  readonly outbox: Outbox;
  readonly people: People;
  readonly list: ConversationList;
  readonly threads: ThreadStates;
  /** Answers stand in their threads. Otherwise they stand in the conversation, as replies. */
  readonly hasThreads: boolean;
  /** Resolves once events arrive. Whatever is loaded after that is kept up to date by them. */
  readonly connected: Promise<void>;
  readonly catchingUp: CatchUp;
  /** Resolves once the list is complete as far as conversations were asked for. */
  readonly listed: () => Promise<void>;
  readonly signal: AbortSignal;
  readonly windowSize: number;
  readonly pageSize: number;
  readonly markRead: (conversationId: string, seq: number) => void;
  readonly onId: (conversationId: string) => void;
  readonly onClose: (timeline: Timeline) => void;
  /** Messages were loaded. */
  readonly onLoad: () => void;
  /** Old messages could not be read. */
  readonly onLacksFiles: () => void;
};

export type TimelineSnapshot = WindowState & {
  /** Undefined before its first message, and until it is loaded. */
  readonly conversation: ListedConversation | undefined;
  /** Messages that wait, are being sent, or were refused; to be shown after the newest message. */
  readonly pending: readonly OutboxEntry[];
  /** The conversation's edits, deletions and reactions in the outbox. `messages` shows those that are not refused. */
  readonly changes?: readonly ChangeEntry[];
  /**
   * The messages to which those in the timeline reply, by number. Undefined if the user can't see one. Those
   * that are still being loaded are missing.
   */
  readonly quotes: ReadonlyMap<number, Quote>;
  /**
   * How far somebody has read who sees the last message. Beyond its number if only answers in threads follow it. Undefined
   * without messages.
   */
  readonly endSeq?: number | undefined;
  /** In a thread: its first message, which also stands before the first answer. Undefined if the user can't see it. */
  readonly root?: Message | undefined;
  readonly loading: boolean;
  /** Increases when messages are added that were sent while there was no connection. */
  readonly missed: number;
  /** More of those may follow, so nothing is to be marked as read yet. */
  readonly isBehind: boolean;
  /** Increases when it begins with the latest messages because the first unread ones cannot be read. Missing: 0. */
  readonly skips?: number;
  /** The user is no longer in this group, or it was deleted. Nothing of it is shown any more. */
  readonly left: boolean;
  /** Why the last loading failed. */
  readonly problem: ClientError | undefined;
};

type Unconfirmed = Pick<ChangeEntry, 'key' | 'change'>;

export type PageBound = Bound & { readonly pageSize?: number };

/** An open conversation: a part of its messages, which events keep up to date, and the messages being sent to it. */
export class Timeline {
  private readonly view = new Observable(() => this.build());
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;
  /** Number of the root, if this is a thread. */
  readonly threadSeq: number | undefined;
  protected readonly window: MessageWindow;
  protected readonly queue: LoadQueue;
  private skips = 0;
  private readonly quotes: Quotes;
  private readonly missed: Missed;
  private id: string | undefined;
  private left = false;
  private readonly name: string | undefined;
  /** Changes of `edit` and `react` that are under way. */
  private readonly direct = new Set<Unconfirmed>();
  /** Keys of unconfirmed reactions and votes that an event has reported. Later events are newer than their responses. */
  private readonly reported = new Set<string>();
  /** What `keep` has returned for a state of the window. */
  private kept:
    | {
        readonly state: WindowState;
        readonly latest: WindowState | undefined;
        readonly timeline: CachedTimeline;
      }
    | undefined;
  private reading: Place | undefined;
  /** Increases when the latest messages replace others without a request. */
  private returns = 0;
  /** Everything was read when it was closed. */
  private wasRead = false;
  /** Up to this number, the latest messages lack none that belongs here. */
  protected through = 0;
  /** Numbers of messages that may have been moved here, until they are loaded. */
  private readonly moved = new Set<number>();

  /** `kept`: the messages to begin with, which events have to bring up to date. */
  constructor(
    protected readonly parts: TimelineDependencies,
    target: Target & { readonly threadSeq?: number },
    kept?: CachedTimeline,
  ) {
    const { connected, signal } = parts;
    this.window = new MessageWindow(parts.windowSize);
    const onChange = () => {
      this.view.changed();
      parts.onLoad();
      if (this.queue.problem?.lacksFiles) parts.onLacksFiles();
    };
    this.queue = new LoadQueue({ connected, signal, onChange });
    this.quotes = new Quotes({ client: parts.client, signal, onChange });
    this.missed = new Missed({
      catchingUp: parts.catchingUp,
      loaded: () => Promise.all([parts.listed(), parts.threads.settled(), this.queue.settled()]),
      onChange: () => this.view.changed(),
    });
    this.missed.expect();
    this.name = target.username;
    this.threadSeq = target.threadSeq;
    this.id = target.conversationId;
    if (this.id === undefined && this.name !== undefined) this.learnId(parts.list.with(this.name)?.id);
    if (!kept) return;
    this.quotes.restore(kept.conversationId, kept.quoted);
    parts.threads.merge(kept.threads ?? [], 0);
    this.reading = kept.place;
    this.wasRead = kept.wasRead === true;
    this.take(kept);
  }

  get conversationId(): string | undefined {
    return this.id;
  }

  /** The other person, if the conversation was opened by a name. */
  get username(): string | undefined {
    return this.name;
  }

  /** Numbers of the messages whose threads it may show. */
  get roots(): readonly number[] {
    const { state: shown, latest } = this.window;
    return messagesIn({ shown, latest }).map(({ seq, threadSeq }) => threadSeq ?? seq);
  }

  /** It has messages, and events keep them up to date. */
  get isCurrent(): boolean {
    return this.id !== undefined && !this.left && this.window.state.messages.length > 0;
  }

  /** Whether what is shown includes all events, and nothing else. */
  get isExact(): boolean {
    return this.moved.size === 0 && !this.queue.isBehind;
  }

  /** Where the user reads. Undefined at the end. Set by user interfaces, so that the next opening returns there. */
  get place(): Place | undefined {
    return this.reading;
  }

  set place(place: Place | undefined) {
    if (place?.seq === this.reading?.seq && place?.top === this.reading?.top) return;
    this.reading = place;
    this.parts.onLoad();
  }

  /** What a device keeps of it. The same object until something changes; undefined if there are no messages. */
  keep(): CachedTimeline | undefined {
    const { id, left, reading: place, kept, name: username, wasRead } = this;
    const { state, latest } = this.window;
    if (id === undefined || left || state.messages.length === 0) return undefined;
    const isPlace = kept?.timeline.place === place && (kept?.timeline.wasRead ?? false) === wasRead;
    const isSame = kept?.state === state && kept.latest === latest && isPlace;
    const parts = isSame ? kept.timeline : cachedWindows(state, latest, place);
    const quoted = this.quotes.known(messagesIn(parts));
    const { threadSeq } = this;
    const threads = this.parts.threads.known(id, [...new Set(this.roots)]);
    if (isSame && areSame(quoted, kept.timeline.quoted) && areSame(threads, kept.timeline.threads))
      return kept.timeline;
    const timeline = {
      conversationId: id,
      threadSeq,
      username,
      ...parts,
      place,
      quoted,
      threads,
      ...(wasRead && { wasRead }),
    };
    this.kept = { state, latest, timeline };
    return timeline;
  }

  /** It is closed: keeps only as much in memory as on the device. */
  rest(): void {
    this.wasRead = this.conversation()?.unreadCount === 0;
    const kept = this.queue.isLoading ? undefined : this.keep();
    if (kept) this.take(kept);
  }

  private take(kept: CachedTimeline): void {
    const { shown, latest } = kept;
    if (shown) this.window.restore(shown, latest);
    else if (latest) this.window.restore(latest);
    this.kept = { state: this.window.state, latest: this.window.latest, timeline: kept };
    this.view.changed();
  }

  // These methods resolve when the loading has ended. If it failed, the snapshot has the reason in `problem`.

  async showLatest(): Promise<void> {
    if (this.returnToLatest()) return;
    await this.queue.load('start', () => this.readLatest());
  }

  /** Shows the messages around the read cursor if it is far back, otherwise the latest ones. */
  async showUnread(): Promise<void> {
    await this.queue.load('start', async () => {
      const isListed = this.conversation() !== undefined;
      let readSeq = isListed ? this.farBack() : undefined;
      if (readSeq === undefined) {
        const page = await this.read({});
        this.learnId(page.items[0]?.conversationId);
        if (!isListed) {
          await this.parts.listed();
          readSeq = this.farBack();
        }
        readSeq ??= this.cursorBefore(page);
        if (readSeq === undefined) {
          this.window.showLatest([...page.items].reverse(), page.nextPageToken !== '');
          return;
        }
      }
      try {
        await this.readFrom(readSeq);
      } catch (error) {
        // People can still talk while old messages cannot be read.
        if (!(error instanceof ClientError && error.lacksFiles)) throw error;
        this.skips += 1;
        await this.readLatest();
      }
    });
  }

  /**
   * Like `showUnread`, for a timeline that is current. Returns to the place of the user, unless everything was read and there is
   * something new. Loads only what is missing.
   */
  async showUnreadAgain(): Promise<void> {
    const isNews = this.wasRead && (this.conversation()?.unreadCount ?? 0) > 0;
    this.wasRead = false;
    const { reading } = this;
    if (reading && !isNews) {
      if (!this.window.state.messages.some(({ seq }) => seq === reading.seq))
        await this.showFrom(reading.seq);
      return;
    }
    this.reading = undefined;
    if (!this.returnToLatest()) {
      await this.showUnread();
      return;
    }
    const [oldest] = this.window.state.messages;
    const readSeq = this.farBack();
    if (readSeq !== undefined && oldest && oldest.seq > readSeq + 1) await this.showUnread();
  }

  /** Shows the messages after a number, and a few before it; 0: from the beginning. */
  async showFrom(seq: number): Promise<void> {
    await this.queue.load('start', () => this.readFrom(seq));
  }

  async loadOlder(): Promise<void> {
    if (this.queue.isLoading) return this.queue.settled();
    await this.queue.load('older', async () => {
      const [oldest] = this.window.state.messages;
      if (!oldest || !this.window.state.hasOlder) return;
      const page = await this.readHere({ beforeSeq: oldest.seq });
      if (page) this.window.addOlder([...page.items].reverse(), page.nextPageToken !== '');
    });
  }

  async loadNewer(): Promise<void> {
    if (this.queue.isLoading) return this.queue.settled();
    await this.queue.load('newer', async () => {
      const newest = this.window.state.messages.at(-1);
      if (!newest || !this.window.state.hasNewer) return;
      const page = await this.readHere({ afterSeq: newest.seq });
      if (page) this.window.addNewer(page.items, page.nextPageToken !== '');
    });
  }

  /** Loads the shown messages again. */
  async reload(): Promise<void> {
    this.missed.add();
    await this.queue.load('again', async () => {
      const { messages, hasNewer } = this.window.state;
      const [oldest] = messages;
      this.window.forgetLatest();
      if (!hasNewer || !oldest) {
        await this.readLatest();
        return;
      }
      const page = await this.read({ afterSeq: oldest.seq - 1 });
      this.window.show(page.items, page.nextPageToken !== '');
    });
  }

  /** Throws the errors of `Outbox.add`. */
  async send(text: string, extras: OutboxExtras = {}): Promise<OutboxEntry> {
    const { outbox } = this.parts;
    const known = this.listed();
    const newest = this.window.state.messages.at(-1)?.seq ?? 0;
    const knownSeq = known && Math.max(known.headSeq, newest);
    return outbox.add({ target: this.target(), text, knownSeq, ...extras });
  }

  // These methods change existing messages now, or throw ClientError. `Outbox.change` waits for a server instead.

  /**
   * Shows the new text at once, and restores the old one if the servers refuse the edit. The text of a message with files
   * may be empty.
   */
  async edit(seq: number, text: string, { base }: { readonly base?: EditBase } = {}): Promise<void> {
    const before = this.window.state.messages.find((message) => message.seq === seq);
    if (text !== '' || (before && !before.files)) checkText(text);
    const change = { kind: 'edit' as const, ...this.named(seq), text, base };
    await this.showDuring(change, this.parts.client.changes.edit(change));
  }

  /** Shows the reaction at once, and undoes it if the servers refuse it. */
  async react(seq: number, emoji: string, { remove = false } = {}): Promise<void> {
    const change = { kind: 'react' as const, ...this.named(seq), emoji, remove };
    await this.showDuring(
      change,
      this.parts.client.changes.react(change).then(() => undefined),
    );
  }

  private async showDuring(change: MessageChange, request: Promise<Message | undefined>): Promise<void> {
    const entry = { key: this.parts.client.random.id(), change };
    this.direct.add(entry);
    this.view.changed();
    try {
      this.confirm(entry, await request);
    } finally {
      this.direct.delete(entry);
      this.view.changed();
    }
  }

  async pin(seq: number, { remove = false } = {}): Promise<void> {
    await this.parts.client.changes.pin({ ...this.named(seq), remove });
  }

  /** Marks messages as read up to a number; by default all that are shown. */
  markRead(seq = this.endSeq): void {
    if (this.id !== undefined && seq !== undefined) this.parts.markRead(this.id, seq);
  }

  /** Ends the updates by the model. */
  close(): void {
    this.parts.onClose(this);
  }

  // The methods below are for the model.

  /** Applies an event of any conversation. */
  apply(event: ChatEvent): void {
    if (event.type === 'conversation' && this.id === undefined && isWith(event.conversation, this.name)) {
      this.learnId(event.conversation.id);
    }
    if (event.type === 'conversation' && this.left && event.conversation.id === this.id) {
      this.left = false;
      void this.reload();
    }
    this.quotes.apply(event);
    switch (event.type) {
      case 'message':
        this.stored(event.message);
        return;
      case 'messageChanged': {
        const { message } = event;
        if (message.conversationId !== this.id) return;
        this.queue.apply(() => this.change(message));
        return;
      }
      case 'threadsStale':
        if (event.conversationId === this.id)
          this.queue.apply(() => this.parts.threads.want(event.conversationId, this.roots));
        return;
      case 'messageMarked':
        if (event.conversationId !== this.id) return;
        for (const { key, change } of this.unconfirmed) {
          if (!('remove' in change) || !affects(change, event)) continue;
          const poll = pollIn(this.window.state.messages.find(({ seq }) => seq === event.seq));
          const own = event.reacted.find(
            (one) =>
              one.accountId === this.parts.accountId &&
              (change.kind === 'vote'
                ? optionIdOf(poll, one) === change.optionId
                : one.emoji === change.emoji),
          );
          if (own?.removed === change.remove) this.reported.add(key);
        }
        this.queue.apply(() =>
          this.window.change(event.seq, (message) => withMarks(message, event, this.parts.accountId)),
        );
        return;
      case 'messageDeleted':
        if (event.conversationId === this.id)
          this.queue.apply(() => this.delete(event.seqs, event.forEveryone));
        return;
      case 'accountDeleted':
        if (event.conversationId === this.id)
          this.queue.apply(() => this.window.deleteSender(event.accountId));
        return;
      case 'conversationLeft':
        if (event.conversationId !== this.id) return;
        this.left = true;
        this.moved.clear();
        this.queue.apply(() => this.window.showLatest([], false));
        return;
      case 'resync':
        if (event.conversationId !== undefined && event.conversationId !== this.id) return;
        this.quotes.clear();
        void this.reload();
        this.missed.replace();
        return;
      default:
        this.view.changed();
    }
  }

  /** Forgets all messages, whose numbers can mean others now. */
  rewind(): void {
    this.returns += 1;
    this.through = 0;
    this.reading = undefined;
    this.direct.clear();
    this.queue.dropChanges();
    this.hide();
  }

  /** A server has stored an entry of the outbox. */
  sent(entry: OutboxEntry, conversationId: string): void {
    if (isSameName(this.name, entry.target.username)) this.learnId(conversationId);
  }

  /** A server has made a change in any conversation. Keeps showing it until its event arrives. */
  confirm({ key, change }: Unconfirmed, edited: Message | undefined): void {
    if (change.conversationId !== this.id || this.reported.delete(key)) return;
    this.queue.apply(() => {
      if (change.kind === 'delete') {
        this.delete(change.seqs, change.forEveryone);
        return;
      }
      this.window.change(change.seq, (shown) => {
        if (shown.deleted) return shown;
        if (change.kind === 'react') return withOwnReaction(shown, change.emoji, change.remove);
        if (change.kind === 'vote') return withOwnVote(shown, change.optionId, change.remove);
        // An event may have brought this edit already, or a later one.
        return edited && (edited.editTime ?? 0) > (shown.editTime ?? 0) ? edited : shown;
      });
    });
  }

  /** Adds a new message, if it belongs to this conversation. */
  stored(message: Message): void {
    if (message.conversationId === this.id) {
      if (this.belongs(message)) this.missed.add();
      this.queue.apply(() => {
        if (this.belongs(message)) this.window.add(message);
        else if (!this.threadSeq && message.seq === Math.max(this.through, this.endSeq ?? 0) + 1)
          this.through = message.seq;
      });
    }
  }

  /** Repeats what could not be loaded. */
  retry(): void {
    if (this.queue.problem) this.missed.add();
    this.queue.retry();
  }

  /** The list or the outbox has changed. */
  changed(): void {
    this.view.changed();
  }

  /** Whether a message of the conversation stands here. */
  protected belongs(message: Message): boolean {
    return !this.parts.hasThreads || isInConversation(message);
  }

  /** Whether an entry of the conversation stands here. A refused answer does, because the conversation's row tells of it. */
  protected awaits({ threadSeq, alsoToGroup, state }: OutboxEntry): boolean {
    return !this.parts.hasThreads || threadSeq === undefined || alsoToGroup === true || state === 'refused';
  }

  private get changes(): readonly ChangeEntry[] {
    return this.parts.outbox.changes.filter(
      ({ change, isStale }) => !isStale && change.conversationId === this.id,
    );
  }

  private get unconfirmed(): readonly Unconfirmed[] {
    return [...this.changes.filter(({ state }) => state !== 'refused'), ...this.direct];
  }

  private get endSeq(): number | undefined {
    const { messages, hasNewer } = this.window.state;
    const last = messages.at(-1)?.seq;
    return last === undefined || hasNewer ? last : Math.max(last, this.through);
  }

  /** A message may have been moved here, or away. */
  protected change(message: Message): void {
    if (!this.belongs(message)) {
      this.delete([message.seq], false);
      return;
    }
    this.window.change(message.seq, () => message);
    if (this.hasGaps && this.window.lacks(message)) this.loadMoved(message);
  }

  /** Events also tell of messages that the user has deleted for itself, which requests leave out. */
  private loadMoved({ conversationId, seq }: Message): void {
    const { client, people, signal } = this.parts;
    this.moved.add(seq);
    void this.queue.load('moved', async () => {
      for (const one of this.moved) {
        const asked = client.changes.get({ conversationId, seqs: [one] }, { signal });
        const { items } = await people.with(
          asked.then((found) => ({ items: found, nextPageToken: '' })),
          peopleInMessage,
        );
        this.moved.delete(one);
        for (const message of items) if (this.belongs(message)) this.window.add(message);
      }
    });
  }

  /** Whether numbers are missing between the messages, because others stand elsewhere. */
  protected get hasGaps(): boolean {
    return this.parts.hasThreads && threadCountsOf(this.listed() ?? {}) !== undefined;
  }

  private delete(seqs: readonly number[], forEveryone: boolean): void {
    const { state: shown, latest } = this.window;
    const wasEmpty = shown.messages.length === 0;
    this.window.delete(seqs, forEveryone);
    // Deleted answers leave no trace.
    const answers = messagesIn({ shown, latest }).filter((one) => one.threadSeq && seqs.includes(one.seq));
    if (this.parts.hasThreads)
      this.window.delete(
        answers.map(({ seq }) => seq),
        false,
      );
    const { messages, hasOlder, hasNewer } = this.window.state;
    // Without a message, nothing would lead to those before and after.
    if (!wasEmpty && messages.length === 0 && (hasOlder || hasNewer)) void this.reload();
  }

  protected build(): TimelineSnapshot {
    const shown = new Set(this.window.state.messages.map(({ clientMessageId }) => clientMessageId));
    const pending = this.parts.outbox.entries.filter(
      (entry) =>
        this.isFor(entry.target) &&
        this.awaits(entry) &&
        (!shown.has(entry.clientMessageId) || hasLostUrgency(entry)),
    );
    const { isLoading: loading, problem } = this.queue;
    const { left, endSeq, changes } = this;
    const messages = withChanges(
      this.window.state.messages,
      this.unconfirmed.map(({ change }) => change),
    );
    const quotes = this.quotes.of(this.window.state.messages, pending);
    const conversation = this.conversation();
    const { turn: missed, isBehind } = this.missed;
    const state = { loading, missed, isBehind, left, problem, ...(this.skips > 0 && { skips: this.skips }) };
    return { ...this.window.state, messages, conversation, pending, changes, quotes, endSeq, ...state };
  }

  /** With the read cursor and the counts of what stands here. */
  protected conversation(): ListedConversation | undefined {
    return this.listed();
  }

  protected listed(): ListedConversation | undefined {
    return this.id === undefined ? undefined : this.parts.list.get(this.id);
  }

  /** Where its messages are sent: the conversation's id, with the other person's or the group's name if they are known. */
  target(): Target {
    const conversation = this.listed();
    const username = (conversation && personIn(conversation)) ?? this.name;
    const group = conversation && groupNameOf(conversation);
    if (this.id !== undefined) return { conversationId: this.id, username, ...(group && { group }) };
    if (username === undefined) throw new Error('a timeline has an id or a name');
    return { username };
  }

  private isFor({ conversationId, username }: OutboxTarget): boolean {
    if (conversationId !== undefined && this.id !== undefined) return conversationId === this.id;
    const conversation = this.conversation();
    return isSameName(this.name, username) || (conversation !== undefined && isWith(conversation, username));
  }

  /** Identifies a message in a call. */
  private named(seq: number): { readonly conversationId: string; readonly seq: number } {
    if (this.id === undefined) throw new Error('a message has a conversation');
    return { conversationId: this.id, seq };
  }

  private learnId(id: string | undefined): void {
    if (id === undefined || this.id !== undefined) return;
    this.id = id;
    this.parts.onId(id);
  }

  /** Shows the latest messages at once if they are in memory. */
  private returnToLatest(): boolean {
    const { state } = this.window;
    if (!this.window.returnToLatest()) return false;
    if (this.window.state !== state) this.returns += 1;
    this.view.changed();
    return true;
  }

  private async readLatest(): Promise<void> {
    const page = await this.read({});
    this.window.showLatest([...page.items].reverse(), page.nextPageToken !== '');
    this.learnId(page.items[0]?.conversationId);
  }

  private async readFrom(seq: number): Promise<void> {
    if (this.hasGaps) {
      const [older, newer] = await Promise.all([
        this.readHere({ beforeSeq: seq + 1, pageSize: this.before || 1 }),
        this.readHere({ afterSeq: seq }),
      ]);
      if (!older || !newer) return;
      const messages = [...older.items.toReversed(), ...newer.items];
      this.window.show(messages, newer.nextPageToken !== '', older.nextPageToken !== '');
      return;
    }
    const afterSeq = Math.max(0, seq - this.before);
    let page = await this.readHere({ afterSeq });
    // A page of large messages can end before the wanted one.
    while (page?.nextPageToken && (page.items.at(-1)?.seq ?? Infinity) <= seq) {
      const { items } = page;
      const next = await this.readHere({ afterSeq: items.at(-1)?.seq ?? seq });
      page = next && { ...next, items: [...items, ...next.items] };
    }
    if (!page) return;
    this.window.show(page.items, page.nextPageToken !== '', afterSeq > 0);
    this.learnId(page.items[0]?.conversationId);
  }

  /** Number of messages to load before the place where reading begins. */
  protected get before(): number {
    return Math.floor(this.parts.pageSize / 4);
  }

  /** Number of the last read message, if the latest page would not include it and a few before it. */
  protected farBack(): number | undefined {
    const conversation = this.conversation();
    if (!conversation || conversation.unreadCount === 0) return undefined;
    const { headSeq, readSeq } = conversation;
    return headSeq - readSeq > this.parts.pageSize - this.before ? readSeq : undefined;
  }

  /** Number of the last read message, if the latest page is short and ends before it reaches the first unread one. */
  private cursorBefore({ items, nextPageToken }: Page<Message>): number | undefined {
    const { readSeq = 0, unreadCount = 0 } = this.conversation() ?? {};
    const isShort = nextPageToken !== '' && items.length < this.parts.pageSize;
    return isShort && unreadCount > 0 && (items.at(-1)?.seq ?? 0) > readSeq + 1 ? readSeq : undefined;
  }

  /** Undefined if the latest messages have replaced what was shown: the page does not fit any more. */
  private async readHere(bound: PageBound): Promise<Page<Message> | undefined> {
    const { returns } = this;
    const page = await this.read(bound);
    return returns === this.returns ? page : undefined;
  }

  protected async request(request: PageBound): Promise<Page<Message>> {
    const { client, threads, hasThreads, signal } = this.parts;
    const [{ mark }, headSeq] = [threads, this.listed()?.headSeq ?? 0];
    const page = await client.listMessages(
      { target: this.target(), ...request, threads: hasThreads },
      { signal, givesUp: ({ lacksFiles }) => lacksFiles },
    );
    threads.merge(page.threads ?? [], mark);
    if (this.hasGaps && reachesEnd(request, page)) this.through = Math.max(this.through, headSeq);
    return page;
  }

  private async read(bound: PageBound): Promise<Page<Message>> {
    const { people, pageSize } = this.parts;
    try {
      return await people.with(this.request({ pageSize, ...bound }), peopleInMessage);
    } catch (error) {
      if (!(error instanceof ClientError) || error.reason !== 'CONVERSATION_NOT_FOUND') throw error;
      this.hide();
      if (this.id === undefined || this.name === undefined || !this.parts.client.rewinds.latest) throw error;
      // A rewind has lost this direct conversation. The next message to the person begins it again.
      this.id = undefined;
      return this.read(bound);
    }
  }

  /** The user may not read the conversation any more, and no event has told it: what the device has kept was too old. */
  private hide(): void {
    this.moved.clear();
    if (this.window.state.messages.length === 0) return;
    this.quotes.clear();
    this.window.showLatest([], false);
  }
}

/** Whether no message follows a page. */
export function reachesEnd({ beforeSeq, afterSeq }: Bound, { nextPageToken }: Page<Message>): boolean {
  return afterSeq === undefined ? beforeSeq === undefined : nextPageToken === '';
}

function areSame<T>(one: readonly T[], other: readonly T[] = []): boolean {
  return one.length === other.length && one.every((item, at) => item === other[at]);
}
