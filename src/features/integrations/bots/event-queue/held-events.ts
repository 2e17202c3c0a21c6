import type { QueuedEventRecord } from './bot-event-tables.js';

/** Milliseconds for which a live connection can leave an event unconfirmed without working on earlier ones. */
export const confirmTimeout = 30_000;

/** The unconfirmed events that one connection has sent, in that order. Tells a slow bot from one that ignores an event. */
export class HeldEvents {
  private readonly held = new Map<string, { readonly attempt: number; since: number }>();

  constructor(private readonly now: () => number) {}

  add({ id, attempt }: QueuedEventRecord): void {
    this.held.delete(id);
    this.held.set(id, { attempt, since: this.now() });
  }

  /** Forgets those that are gone from the store, or were taken again. */
  keepOnly(stored: readonly QueuedEventRecord[]): void {
    const attempts = new Map(stored.map(({ id, attempt }) => [id, attempt]));
    for (const [id, { attempt }] of this.held) if (attempts.get(id) !== attempt) this.held.delete(id);
  }

  has(id: string): boolean {
    return this.held.has(id);
  }

  isIgnored(id: string): boolean {
    return this.now() - (this.held.get(id)?.since ?? Infinity) >= confirmTimeout;
  }

  /** The later events may have waited for this one, so their time begins again. */
  confirm(confirmedId: string): void {
    let isLater = false;
    for (const [id, event] of this.held) {
      isLater ||= id === confirmedId;
      if (isLater) event.since = this.now();
    }
  }
}
