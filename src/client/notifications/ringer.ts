import { defaultPolicy } from '../../model/content/urgent.js';
import type { Clock } from '../async/clock.js';
import type { ChatModel } from '../chat-model.js';
import { LiveList } from '../state/live-list.js';
import type { ChatEvent } from '../types.js';

type RingerDependencies<T> = {
  readonly list: (signal: AbortSignal) => Promise<readonly T[]>;
  readonly clock: Pick<Clock, 'wait'>;
  readonly tagOf: (item: T) => string;
  readonly ring: (item: T) => void;
};

/** Rings for each item of a list: at once, and then every two minutes while a server still lists the item. */
export class Ringer<T extends { readonly mayRing: boolean }> {
  private readonly pending: LiveList<T>;
  private readonly closing = new AbortController();
  /** The items that have rung since the last repeat. */
  private readonly rung = new Set<string>();
  /** A list has had items since the last repeat. */
  isWaiting = false;

  constructor(private readonly dependencies: RingerDependencies<T>) {
    this.pending = new LiveList(dependencies.list, {
      signal: this.closing.signal,
      onItems: () => this.onLoaded(),
    });
  }

  /** As a server last listed them. */
  get items(): readonly T[] {
    return this.pending.getSnapshot().items ?? [];
  }

  start(
    model: Pick<ChatModel, 'getSnapshot' | 'subscribe' | 'on'>,
    mayChange: (event: ChatEvent) => boolean,
  ): void {
    this.pending.start(model, mayChange);
  }

  close(): void {
    this.closing.abort();
  }

  private onLoaded(): void {
    const { tagOf, ring } = this.dependencies;
    for (const item of this.items) {
      if (!item.mayRing || this.rung.has(tagOf(item))) continue;
      this.rung.add(tagOf(item));
      ring(item);
    }
    if (this.items.length > 0 && !this.isWaiting) void this.repeat();
  }

  private async repeat(): Promise<void> {
    const { signal } = this.closing;
    this.isWaiting = true;
    await this.dependencies.clock.wait(defaultPolicy.repeatSeconds * 1_000, signal);
    this.isWaiting = false;
    this.rung.clear();
    if (!signal.aborted) await this.pending.load();
  }
}
