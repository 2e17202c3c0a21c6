import type { Clock } from '../async/clock.js';
import {
  cacheKey,
  overviewName,
  type CachedChat,
  type CacheStore,
  type CachedTimeline,
} from './cached-chat.js';

/** Milliseconds for which changes are gathered. */
const pause = 1_000;
/** The same if everything has to be written again: another tab has written, or the device has refused. */
const longPause = 30_000;

export type CacheWriterDependencies = {
  readonly texts: CacheStore;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** The present state. Undefined while a part of it is not what the servers have told. Unchanged timelines are the same objects. */
  readonly read: () => CachedChat | undefined;
};

/** Keeps what a model shows on this device, soon after each change. Only what has changed is written. */
export class CacheWriter {
  /** What was written last, by name. */
  private written: ReadonlyMap<string, unknown>;
  /** Everything has to be written. */
  private isWhole: boolean;
  private pause = pause;
  private isDue = false;
  private running: Promise<void> | undefined;
  private hurry = new AbortController();

  /** `restored`: the timelines that the device has. */
  constructor(
    private readonly parts: CacheWriterDependencies,
    restored?: readonly CachedTimeline[],
  ) {
    this.isWhole = restored === undefined;
    this.written = new Map(restored?.map((one) => [cacheKey(one), one]));
    parts.signal.addEventListener('abort', () => this.hurry.abort());
  }

  /** `soon`: something must not be shown any more, so it is written without a pause. */
  changed(soon = false): void {
    this.isDue = true;
    this.running ??= this.run();
    if (soon) this.hurry.abort();
  }

  /** Resolves once everything is written. */
  async finish(): Promise<void> {
    this.hurry.abort();
    await this.running;
  }

  private async run(): Promise<void> {
    const { clock, signal, texts } = this.parts;
    const isOver = () => signal.aborted;
    while (this.isDue && !isOver()) {
      await clock.wait(this.pause, this.hurry.signal);
      this.hurry = new AbortController();
      // In a turn of its own, so that no event is applied in part.
      await clock.wait(0, signal);
      if (isOver() || (this.isWhole && !texts.isInFront())) break;
      this.isDue = false;
      try {
        await this.write();
      } catch {
        // The disk is full, for example. What it has could include something that was deleted since.
        await texts.clear().catch(() => undefined);
        this.isWhole = true;
        this.pause = longPause;
      }
    }
    this.running = undefined;
  }

  private async write(): Promise<void> {
    const state = this.parts.read();
    if (!state) {
      this.isDue = true;
      return;
    }
    const { isWhole, written } = this;
    const now = new Map<string, unknown>();
    const texts = new Map<string, string | undefined>();
    for (const timeline of state.timelines) {
      const id = cacheKey(timeline);
      now.set(id, timeline);
      if (isWhole || written.get(id) !== timeline) texts.set(id, JSON.stringify(timeline));
    }
    const { position, time, ...shown } = state.overview;
    const overview = JSON.stringify(shown);
    now.set(overviewName, overview);
    for (const name of written.keys()) if (!now.has(name)) texts.set(name, undefined);
    if (texts.size === 0 && written.get(overviewName) === overview) return;
    texts.set(overviewName, JSON.stringify({ ...shown, position, time }));
    if (await this.parts.texts.save(texts, isWhole)) {
      this.written = now;
      this.isWhole = false;
      this.pause = pause;
    } else {
      this.isWhole = true;
      this.pause = longPause;
      this.isDue = true;
    }
  }
}
