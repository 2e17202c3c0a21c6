import { Observable } from '../async/observable.js';
import type { ChatClient } from '../chat-client.js';
import type { ChatModel } from '../chat-model.js';
import { ClientError } from '../client-error.js';
import { ReadReceiptClient } from '../rpc/read-receipt-client.js';

type Parts = {
  readonly client: Pick<ChatClient, 'extend'>;
  readonly model: Pick<ChatModel, 'on' | 'subscribe' | 'getSnapshot'>;
};

const all = new WeakMap<object, DirectReceipts>();

/** Tells how far the other person has read, in the direct conversations on the screen. */
export class DirectReceipts {
  private readonly view = new Observable(() => new Map(this.known));
  readonly subscribe = this.view.subscribe;
  /** A new map after each change. */
  readonly getSnapshot = this.view.getSnapshot;
  private readonly known = new Map<string, number>();
  /** Numbers of the user's messages on the screen, by conversation id. */
  private readonly watched = new Map<string, readonly number[]>();
  /** The number of the user's last message, for the conversations whose rows in a list are on the screen. */
  private readonly followed = new Map<string, number>();
  /** Conversations that were asked for during this connection. Events keep their positions up to date. */
  private readonly asked = new Set<string>();
  /** What `last` has returned since the last change. */
  private readonly lasts = new Map<string, number>();
  private readonly calls: ReadReceiptClient;
  private isConnected: boolean;

  private constructor({ client, model }: Parts) {
    this.calls = ReadReceiptClient.of(client);
    this.isConnected = model.getSnapshot().connection.state === 'connected';
    model.on((event) => {
      if (event.type === 'readerMoved') this.learn(event.conversationId, event.readSeq);
    });
    model.subscribe(() => {
      const isConnected = model.getSnapshot().connection.state === 'connected';
      const isBack = isConnected && !this.isConnected;
      this.isConnected = isConnected;
      // Load the positions again after a reconnect, because events don't report what was read meanwhile.
      if (!isBack) return;
      this.asked.clear();
      for (const id of new Set([...this.watched.keys(), ...this.followed.keys()])) void this.ask(id);
    });
  }

  /** Returns the same object for the same model. */
  static of(parts: Parts): DirectReceipts {
    const known = all.get(parts.model) ?? new DirectReceipts(parts);
    all.set(parts.model, known);
    return known;
  }

  /** The other person's read position; 0 if nothing was read or it is hidden. */
  readSeq(conversationId: string): number {
    return this.known.get(conversationId) ?? 0;
  }

  /**
   * Number of the last message on the screen that the user sent and the other person has read; 0: none. Each
   * of these messages asks for it, so it is computed once for each change.
   */
  last(conversationId: string): number {
    const readSeq = this.readSeq(conversationId);
    const last =
      this.lasts.get(conversationId) ??
      Math.max(0, ...(this.watched.get(conversationId) ?? []).filter((seq) => seq <= readSeq));
    this.lasts.set(conversationId, last);
    return last;
  }

  /**
   * Keeps the position up to date until the returned function is called. `seq`: number of a message that the
   * user sent.
   */
  watch(conversationId: string, seq: number): () => void {
    const before = this.watched.get(conversationId);
    this.watched.set(conversationId, [...(before ?? []), seq]);
    this.lasts.delete(conversationId);
    if (before) this.changed();
    else void this.ask(conversationId);
    return () => {
      const left = [...(this.watched.get(conversationId) ?? [])];
      left.splice(left.indexOf(seq), 1);
      if (left.length > 0) this.watched.set(conversationId, left);
      else this.watched.delete(conversationId);
      this.changed();
    };
  }

  /**
   * Like `watch`, for a conversation's row in a list: it asks at most once for each connection, and does not count for
   * `last`.
   */
  follow(conversationId: string, seq: number): () => void {
    this.followed.set(conversationId, seq);
    if (!this.asked.has(conversationId)) void this.ask(conversationId);
    return () => void this.followed.delete(conversationId);
  }

  private changed(): void {
    this.lasts.clear();
    this.view.changed();
  }

  private async ask(conversationId: string): Promise<void> {
    // Wait until everything is drawn, and then send one request.
    await Promise.resolve();
    const seq = Math.max(this.followed.get(conversationId) ?? 0, ...(this.watched.get(conversationId) ?? []));
    if (seq === 0 || !this.isConnected) return;
    this.asked.add(conversationId);
    try {
      const { readSeq, withheld } = await this.calls.list({ conversationId, seq }, { patience: 0 });
      // The other person may hide the position now.
      if (withheld || readSeq === 0) this.forget(conversationId);
      else this.learn(conversationId, readSeq);
    } catch (error) {
      // The next connection tries again.
      if (!(error instanceof ClientError)) throw error;
    }
  }

  private learn(conversationId: string, readSeq: number): void {
    if (readSeq <= this.readSeq(conversationId)) return;
    this.known.set(conversationId, readSeq);
    this.changed();
  }

  private forget(conversationId: string): void {
    if (this.known.delete(conversationId)) this.changed();
  }
}
