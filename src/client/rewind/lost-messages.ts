import { Observable } from '../async/observable.js';
import type { ChatClient } from '../chat-client.js';
import { ClientError } from '../client-error.js';
import type { Message } from '../types.js';
import { findLost, type LostMessage } from './find-lost.js';
import type { SentLog } from './sent-log.js';
import { sentName } from './sent-storage.js';

export type { LostMessage };

/** Milliseconds after which a failed check is repeated. */
const retryDelay = 5_000;

/**
 * The user's acknowledged messages that a rewind has lost. Nothing is sent before `resend`. Methods throw ClientError and
 * errors of the storage.
 */
export class LostMessages {
  private lost: readonly LostMessage[] = [];
  private readonly view = new Observable(() => this.lost);
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;
  /** By `sentName`. */
  private readonly refusals = new Map<string, string>();
  private turn: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly client: ChatClient,
    private readonly sent: SentLog,
  ) {}

  /** Checks now and after each rewind, until the signal aborts. */
  watch(signal: AbortSignal): void {
    const check = (): void => {
      if (!signal.aborted)
        this.check(signal).catch(() => this.client.clock.wait(retryDelay, signal).then(check));
    };
    const stops = [this.client.rewinds.subscribe(check), this.sent.onStaleChange.add(check)];
    signal.addEventListener('abort', () => stops.forEach((stop) => stop()));
    check();
  }

  /** Updates the snapshot. Makes no request unless the device has messages from before a rewind. */
  async check(signal?: AbortSignal): Promise<readonly LostMessage[]> {
    return this.inTurn(() => this.load(signal));
  }

  /**
   * Sends those with a `destination` in order, and returns how many are stored. They keep their ids, so repeating this, also
   * from another process, stores no second copy. A refused one stays in the snapshot.
   */
  async resend(): Promise<number> {
    return this.inTurn(async () => {
      const client = this.client.pinGeneration();
      const stored = new Map<LostMessage, Message>();
      const lost = await this.load();
      for (const one of lost) {
        const { destination, text, clientMessageId, forward, title, quietly, lacks } = one;
        if (!destination) continue;
        // A reply follows a message that was lost too, and has a new number now.
        const renumber = (seq: number | undefined) => {
          const earlier = lost.find(
            (other) =>
              other.seq === seq &&
              other.conversationId === one.conversationId &&
              other.generation === one.generation,
          );
          return earlier ? stored.get(earlier)?.seq : seq;
        };
        const threadSeq = lacks.includes('thread') ? undefined : renumber(one.threadSeq);
        const replyTo = lacks.includes('quote') ? undefined : renumber(one.replyTo);
        const alsoToGroup = threadSeq !== undefined && one.alsoToGroup;
        const content = lacks.includes('urgency') ? undefined : one.content;
        const extras = { forward, title, quietly, threadSeq, replyTo, alsoToGroup, content };
        try {
          stored.set(one, await client.sendMessage({ ...destination, text, clientMessageId, ...extras }));
        } catch (error) {
          if (!(error instanceof ClientError) || !error.final) throw error;
          this.refusals.set(sentName(one), error.message);
        }
      }
      // Only now, and replies first: an attempt that follows an interrupted one needs the new numbers too.
      for (const [one, message] of [...stored].reverse()) {
        this.sent.add(message, { ...one, referents: undefined });
        await this.sent.storage.remove(one);
      }
      await this.load();
      return stored.size;
    });
  }

  /** Forgets the messages of the snapshot. */
  async discard(): Promise<void> {
    const { lost } = this;
    await this.inTurn(async () => {
      for (const one of lost) await this.sent.storage.remove(one);
      await this.load();
    });
  }

  private async load(signal?: AbortSignal): Promise<readonly LostMessage[]> {
    const { client, sent } = this;
    const { latest: rewind } = client.rewinds;
    if (!rewind) return this.lost;
    await sent.settled();
    const found = await findLost({ client, storage: sent.storage, rewind, options: { signal } });
    this.lost = found.map((one) => ({ ...one, refusal: this.refusals.get(sentName(one)) }));
    this.view.changed();
    return this.lost;
  }

  private async inTurn<T>(action: () => Promise<T>): Promise<T> {
    const result = this.turn.then(action);
    this.turn = result.catch(() => undefined);
    return result;
  }
}
