import { Observable } from '../async/observable.js';
import type { ChatClient } from '../chat-client.js';
import { ClientError } from '../client-error.js';
import type { ChatEvent, Presence } from '../types.js';

/** Milliseconds between two requests for everybody on the screen, if the event stream reports changes, and if not. */
const intervals = { reported: 120_000, unreported: 20_000 };
/** Milliseconds to wait for more people to appear on the screen. */
const gathering = 300;
/** Milliseconds between two signals that the user is active. Others see it for 5 minutes. */
const activePause = 240_000;
/** Maximum number of ids per request. */
const most = 200;

/** Tells whether the people on the screen are online. */
export class PresenceTracker {
  private readonly view = new Observable(() => new Map(this.known));
  readonly subscribe = this.view.subscribe;
  /** A new map after each change. */
  readonly getSnapshot = this.view.getSnapshot;
  private readonly known = new Map<string, Presence>();
  /** Number of places on the screen that show each person. */
  private readonly watched = new Map<string, number>();
  private asking: Promise<void> | undefined;
  private askingSoon = false;
  private told = -Infinity;
  /** Whether the user has done something since the last request. */
  private isUsed = false;
  /** Whether the event stream reports changes. */
  private reported = false;

  constructor(
    private readonly client: Pick<ChatClient, 'people' | 'clock'>,
    private readonly signal: AbortSignal,
  ) {}

  of(accountId: string): Presence {
    return this.getSnapshot().get(accountId) ?? 'offline';
  }

  /** Keeps these people's states up to date until the returned function is called. */
  watch(accountIds: readonly string[]): () => void {
    const ids = accountIds.filter((id) => id !== '');
    const isNew = ids.some((id) => !this.watched.has(id));
    for (const id of ids) this.watched.set(id, (this.watched.get(id) ?? 0) + 1);
    if (!this.asking) this.asking = this.ask();
    else if (isNew) this.refresh();
    return () => {
      for (const id of ids) {
        const left = (this.watched.get(id) ?? 1) - 1;
        if (left > 0) this.watched.set(id, left);
        else this.watched.delete(id);
      }
    };
  }

  apply({ accountIds, states }: Extract<ChatEvent, { type: 'presence' }>): void {
    this.learn(accountIds, states);
  }

  /** Asks soon. Call this when the event stream is connected: another server does not know yet whom to report. */
  refresh(): void {
    if (!this.asking || this.askingSoon) return;
    this.askingSoon = true;
    void this.client.clock.wait(gathering, this.signal).then(() => {
      this.askingSoon = false;
      return this.question();
    });
  }

  /** Call this whenever the user does something. */
  active(): void {
    this.isUsed = true;
    const now = this.client.clock.now();
    if (now < this.told + activePause) return;
    this.told = now;
    // The next request says so, and learns what was not reported in the meantime.
    if (this.asking) this.refresh();
    else
      this.client.people
        .signalPresence({ signal: this.signal })
        .catch((error: unknown) => this.onError(error));
  }

  private async ask(): Promise<void> {
    const { client, signal, watched } = this;
    // Wait until everything is drawn, and then send one request.
    await Promise.resolve();
    while (watched.size > 0 && !signal.aborted) {
      await this.question();
      await client.clock.wait(this.reported ? intervals.reported : intervals.unreported, signal);
    }
    this.asking = undefined;
  }

  private async question(): Promise<void> {
    const { client, signal, isUsed: active } = this;
    const ids = [...this.watched.keys()].slice(0, most);
    if (ids.length === 0 || signal.aborted) return;
    this.isUsed = false;
    if (active) this.told = client.clock.now();
    try {
      const { states, reported } = await client.people.getPresence(ids, { signal, patience: 0, active });
      this.reported = reported;
      this.learn(ids, states);
    } catch (error) {
      this.onError(error);
    }
  }

  private learn(ids: readonly string[], states: readonly Presence[]): void {
    const news = ids.filter((id, i) => (this.known.get(id) ?? 'offline') !== (states[i] ?? 'offline'));
    ids.forEach((id, i) => {
      const state = states[i] ?? 'offline';
      if (state === 'offline') this.known.delete(id);
      else this.known.set(id, state);
    });
    if (news.length > 0) this.view.changed();
  }

  private onError(error: unknown): void {
    if (!(error instanceof ClientError)) {
      if (this.signal.aborted) return;
      throw error;
    }
    this.reported = false;
    // After an error, show nobody as online who may have gone.
    if (this.known.size > 0) {
      this.known.clear();
      this.view.changed();
    }
  }
}
