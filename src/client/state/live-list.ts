import { Observable } from '../async/observable.js';
import { ClientError } from '../client-error.js';
import type { ChatEvent } from '../types.js';
import type { ChatSnapshot } from './chat-snapshot.js';

/** Milliseconds between two loads, for each item: an import can change a long list thousands of times. */
const pausePerItem = 2;
/** Milliseconds before a failed load is repeated. */
const retryDelay = 5_000;

type Model = {
  readonly getSnapshot: () => ChatSnapshot;
  readonly subscribe: (listener: () => void) => () => void;
  readonly on: (listener: (event: ChatEvent) => void) => () => void;
};

/** `items`: undefined until a server has listed them. `error`: of the last attempt. */
export type LiveListSnapshot<T> = { readonly items?: readonly T[]; readonly error?: ClientError };

/** A list that is loaded again after each connection and after an event, one request at a time. */
export class LiveList<T> {
  private state: LiveListSnapshot<T> = {};
  private readonly view = new Observable(() => this.state);
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;
  private readonly closing = new AbortController();
  private unsubscribe: readonly (() => void)[] = [];
  private changes = 0;
  private isLoading = false;
  private isConnected = false;
  private retry: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly list: (signal: AbortSignal) => Promise<readonly T[]>) {}

  start(model: Model, changed: ChatEvent['type'] | ((event: ChatEvent) => boolean)): void {
    const onChange = () => {
      const isConnected = model.getSnapshot().connection.state === 'connected';
      if (isConnected && !this.isConnected) void this.load();
      this.isConnected = isConnected;
    };
    this.unsubscribe = [
      model.subscribe(onChange),
      model.on((event) => {
        const isStale = event.type === 'resync' && event.conversationId === undefined;
        if (isStale || (typeof changed === 'string' ? event.type === changed : changed(event)))
          void this.load();
      }),
    ];
    onChange();
  }

  close(): void {
    for (const stop of this.unsubscribe) stop();
    clearTimeout(this.retry);
    this.closing.abort();
  }

  /** Also for changes of which no event tells. */
  async load(): Promise<void> {
    const changes = (this.changes += 1);
    if (this.isLoading) return;
    const { signal } = this.closing;
    clearTimeout(this.retry);
    this.isLoading = true;
    try {
      this.state = { items: await this.list(signal) };
    } catch (error) {
      if (signal.aborted) return;
      if (!(error instanceof ClientError)) throw error;
      this.state = { ...this.state, error };
      // The stream can outlive the failure, and then no connection or event follows.
      if (error.worthRepeating)
        this.retry = setTimeout(() => {
          if (this.isConnected) void this.load();
        }, retryDelay);
    }
    this.view.changed();
    const pause = (this.state.items?.length ?? 0) * pausePerItem;
    await new Promise((resolve) => setTimeout(resolve, pause));
    this.isLoading = false;
    if (changes !== this.changes) void this.load();
  }
}
