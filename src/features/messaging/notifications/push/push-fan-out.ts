import { setTimeout as sleep } from 'node:timers/promises';
import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { withLocalReads } from '../../../../storage/kv/read-barrier.js';
import type { NewMessage, PushAudience } from './push-audience.js';
import type { PushEvent } from './push-events.js';
import type { PushQueue } from './push-queue.js';

/** Milliseconds between attempts while the store does not answer. */
const retryPause = 500;
/** A large group's next messages wait this many times as long as it took to find whom the last ones concern. */
const gentleness = 4;

/** What has changed in a conversation since it was looked at. */
type Changed = {
  readonly revision: number;
  readonly messages: readonly NewMessage[];
  readonly mentions: readonly { readonly seq: number; readonly numbers: readonly number[] }[];
  readonly isAltered: boolean;
  /** The id is that of a person, and everything that the person's devices show has to be looked at. */
  readonly isPerson?: boolean;
};

/** Finds the devices that the changes in conversations concern, and passes them on. */
export class PushFanOut {
  private readonly changed = new Map<string, Changed>();
  /** Until when a conversation waits, on the monotonic clock. */
  private readonly resting = new Map<string, number>();
  /** Revision of what is being looked at. */
  private current = Infinity;
  private working: Promise<void> | undefined;
  private stopping = new AbortController();

  constructor(
    private readonly context: Pick<ChatContext, 'elapsed' | 'logger'>,
    private readonly audience: PushAudience,
    private readonly queue: PushQueue,
  ) {}

  /** The first revision that is not finished yet. */
  get unfinished(): number {
    let first = this.current;
    for (const { revision } of this.changed.values()) first = Math.min(first, revision);
    return first;
  }

  /** Somebody has blocked a person whose messages the devices may show. */
  noteBlocks(accountId: string, revision: number): void {
    this.add(accountId, { revision, messages: [], mentions: [], isAltered: false, isPerson: true });
    this.begin();
  }

  note(event: PushEvent & { readonly type: 'message' | 'changed' | 'mention' }, revision: number): void {
    this.add(event.conversationId, {
      revision,
      messages: event.type === 'message' ? [event] : [],
      mentions: event.type === 'mention' ? [event] : [],
      isAltered: event.type === 'changed',
    });
    this.begin();
  }

  private begin(): void {
    this.working ??= this.work(this.stopping.signal).finally(() => {
      this.working = undefined;
      if (this.changed.size > 0 && !this.stopping.signal.aborted) this.begin();
    });
  }

  /** Forgets what has not been looked at. */
  async stop(): Promise<void> {
    this.stopping.abort();
    await this.working;
    this.stopping = new AbortController();
    this.changed.clear();
    this.resting.clear();
  }

  private add(id: string, { revision, messages, mentions, isAltered, isPerson = false }: Changed): void {
    const known = this.changed.get(id);
    this.changed.set(id, {
      revision: Math.min(known?.revision ?? Infinity, revision),
      messages: [...(known?.messages ?? []), ...messages],
      mentions: [...(known?.mentions ?? []), ...mentions],
      isAltered: isAltered || (known?.isAltered ?? false),
      isPerson,
    });
  }

  private async work(signal: AbortSignal): Promise<void> {
    const pause = async (milliseconds: number) =>
      sleep(milliseconds, undefined, { signal, ref: false }).catch(() => undefined);
    // What one commit has changed is looked at together.
    await Promise.resolve();
    while (this.changed.size > 0 && !signal.aborted) {
      const begun = this.context.elapsed();
      const id = this.next(begun);
      const changed = id === undefined ? undefined : this.changed.get(id);
      if (id === undefined || !changed) {
        await pause(50);
        continue;
      }
      this.changed.delete(id);
      this.current = changed.revision;
      try {
        await withLocalReads(() => this.spread(id, changed));
      } catch (error) {
        this.add(id, changed);
        this.context.logger.warn({ err: error }, 'could not read the store to send notifications');
        await pause(retryPause);
      }
      this.current = Infinity;
      const now = this.context.elapsed();
      if (now - begun > 5) this.resting.set(id, now + (now - begun) * gentleness);
    }
  }

  /** The conversation that has waited longest and does not rest. */
  private next(now: number): string | undefined {
    for (const [id, until] of this.resting) if (until <= now) this.resting.delete(id);
    for (const id of this.changed.keys()) if (!this.resting.has(id)) return id;
    return undefined;
  }

  private async spread(id: string, changed: Changed): Promise<void> {
    const { audience, queue } = this;
    const { revision, messages, mentions, isAltered, isPerson } = changed;
    if (isPerson) {
      for (const { device, conversationId } of await audience.shownTo(id, (one) => queue.telling(one)))
        queue.tell(device, conversationId, revision);
      return;
    }
    if (messages.length > 0) {
      for (const [accountId, news] of await audience.interested(id, messages)) {
        for (const device of audience.of(accountId)) queue.tell(device, id, revision, news);
      }
    }
    for (const { seq, numbers } of mentions) {
      if (numbers.length === 0) continue;
      // An edit has mentioned somebody.
      const called = await audience.interested(id, [{ seq, sender: -1, text: '', called: numbers }]);
      for (const [accountId, news] of called) {
        if (news.get(seq) !== true) continue;
        for (const device of audience.of(accountId)) queue.tell(device, id, revision, news);
      }
    }
    if (!isAltered) return;
    const showing = await audience.showing(id, (device) => queue.isTelling(device, id));
    for (const device of showing) queue.tell(device, id, revision);
  }
}
