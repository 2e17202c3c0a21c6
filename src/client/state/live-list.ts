import { backOffDelay } from '../../platform/retry/back-off.js';
import { systemClock, type Clock } from '../async/clock.js';
import { Observable } from '../async/observable.js';
import { ClientError } from '../client-error.js';
import type { ChatEvent } from '../types.js';
import type { ChatSnapshot } from './chat-snapshot.js';

/** Milliseconds between two loads, for each item: an import can change a long list thousands of times. */
const pausePerItem = 2;
/** Milliseconds before a failed load is repeated. */
const retryDelays = { first: 5_000, longest: 60_000 };

/** The part of `ChatModel` that a list follows. */
export type ListModel = {
  readonly getSnapshot: () => ChatSnapshot;
  readonly subscribe: (listener: () => void) => () => void;
  readonly on: (listener: (event: ChatEvent) => void) => () => void;
};

/** The events that change a list. */
export type ListChange = ChatEvent['type'] | ((event: ChatEvent) => boolean);

/** `items`: undefined until a server has listed them. `error`: of the last attempt. */
export type LiveListSnapshot<T> = { readonly items?: readonly T[]; readonly error?: ClientError };

export type LiveListOptions<T> = {
  /** Closes the list. */
  readonly signal?: AbortSignal;
  readonly clock?: Pick<Clock, 'wait'> | undefined;
  /** Called with each new list, but not after a failure. */
  readonly onItems?: (items: readonly T[]) => void;
  /** Ignores a response if the list has changed since its request. For lists that are also changed locally, and seldom. */
  readonly dropsOutdated?: boolean;
  /** Minimum milliseconds between two requests. */
  readonly pause?: ((items: readonly T[]) => number) | undefined;
};

type ListRequest<T> = (signal: AbortSignal) => Promise<readonly T[]>;

/**
 * A list that is loaded again after each connection, resync and change, one request at a time. A failed load keeps the
 * old items, and is repeated. A single record is a list of one.
 */
export class LiveList<T> {
  private state: LiveListSnapshot<T> = {};
  private readonly view = new Observable(() => this.state);
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;
  private readonly closing = new AbortController();
  private isConnected = false;
  private loads = 0;
  private failures = 0;
  private isChangedBy: (event: ChatEvent) => boolean = () => false;
  /** Resolves when the next request may begin. */
  private turn: Promise<void> = Promise.resolve();
  /** The load that waits for its turn. It serves all changes until then. */
  private waiting: Promise<void> | undefined;
  /** The running request, with the events that have arrived since it began. */
  private running: { readonly events: ChatEvent[]; isSuperseded: boolean } | undefined;

  constructor(
    private readonly list: ListRequest<T>,
    private readonly options: LiveListOptions<T> = {},
  ) {
    if (options.signal?.aborted) this.close();
    options.signal?.addEventListener('abort', () => this.close());
  }

  start(model: ListModel, changed: ListChange): void {
    if (this.closing.signal.aborted) return;
    this.isChangedBy = typeof changed === 'string' ? ({ type }) => type === changed : changed;
    const onModel = () => {
      const wasConnected = this.isConnected;
      this.isConnected = model.getSnapshot().connection.state === 'connected';
      if (!wasConnected) this.refresh();
    };
    for (const stop of [model.subscribe(onModel), model.on((event) => this.onEvent(event))])
      this.closing.signal.addEventListener('abort', () => stop());
    onModel();
  }

  close(): void {
    this.closing.abort();
  }

  /** Resolves when a request that began after this call has ended. If it failed, the snapshot has the error. */
  async load(): Promise<void> {
    this.waiting ??= this.loadWith(async (signal) => {
      this.waiting = undefined;
      this.loads += 1;
      return this.list(signal);
    });
    await this.waiting;
  }

  /** For changes of which no event tells. Without a connection, the next one loads the list. */
  refresh(): void {
    if (this.isConnected) void this.load();
  }

  /** Like `load`, but takes the items from another request, such as one that adds a page. */
  async loadWith(request: ListRequest<T>): Promise<void> {
    const ended = this.turn.then(async () => this.run(request));
    const pause = async () => this.pause();
    this.turn = ended.then(pause, pause);
    await ended;
  }

  /** Takes the items from the response to a change. A running load may be older, so it is repeated. */
  set(items: readonly T[]): void {
    if (this.running) {
      this.running.isSuperseded = true;
      void this.load();
    }
    this.publish(items);
  }

  private onEvent(event: ChatEvent): void {
    const isStale = event.type === 'resync' && event.conversationId === undefined;
    if (!isStale && !this.isChangedBy(event)) {
      this.running?.events.push(event);
      return;
    }
    if (this.running && this.options.dropsOutdated) this.running.isSuperseded = true;
    void this.load();
  }

  private async run(request: ListRequest<T>): Promise<void> {
    const { signal } = this.closing;
    const isClosed = () => signal.aborted;
    if (isClosed()) return;
    const running = { events: [], isSuperseded: false };
    this.running = running;
    try {
      const items = await request(signal);
      this.failures = 0;
      if (isClosed() || running.isSuperseded) return;
      this.publish(items);
      // An event can concern an item that only this response has brought.
      if (running.events.some((event) => this.isChangedBy(event))) void this.load();
    } catch (error) {
      if (isClosed()) return;
      if (!(error instanceof ClientError)) throw error;
      this.state = { ...this.state, error };
      this.view.changed();
      if (isRetried(error)) void this.retry();
    } finally {
      this.running = undefined;
    }
  }

  private publish(items: readonly T[]): void {
    this.state = { items };
    this.view.changed();
    this.options.onItems?.(items);
  }

  /** The stream can outlive a failure, and then no connection or event follows. */
  private async retry(): Promise<void> {
    const { loads } = this;
    const delay = backOffDelay(this.failures, retryDelays);
    this.failures += 1;
    await this.wait(delay);
    if (loads === this.loads) this.refresh();
  }

  private async pause(): Promise<void> {
    const { items = [] } = this.state;
    const milliseconds = this.options.pause?.(items) ?? items.length * pausePerItem;
    if (milliseconds > 0) await this.wait(milliseconds);
  }

  private async wait(milliseconds: number): Promise<void> {
    await (this.options.clock ?? systemClock).wait(milliseconds, this.closing.signal);
  }
}

/** Whether a list repeats a load that has failed with this error. */
export function isRetried(error: ClientError): boolean {
  return !error.final && !error.sessionOver;
}
