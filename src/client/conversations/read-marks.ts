import type { ChatClient } from '../chat-client.js';
import { ClientError } from '../client-error.js';

/** Milliseconds between two cursors of one group. Its members often read at the same time. */
const groupPause = 5_000;
/** Milliseconds that `finish` may take. */
const finishTime = 1_000;

export type ReadMarksClient = Pick<ChatClient, 'clock'> & {
  readonly markRead: (...call: Parameters<ChatClient['markRead']>) => Promise<unknown>;
};

/**
 * Sends read cursors to the servers: the latest one of each conversation, until a server has it. A thread counts as a group,
 * with its `threadKey` as the id.
 */
export class ReadMarks {
  private readonly wanted = new Map<string, number>();
  /** Cursors of groups that wait for the end of the pause. */
  private readonly held = new Map<string, number>();
  /** Ends the pause of each group that has one. */
  private readonly pausing = new Map<string, AbortController>();
  private clears = 0;
  private running: Promise<void> | undefined;

  constructor(
    private readonly client: ReadMarksClient,
    private readonly signal: AbortSignal,
  ) {
    // One listener for all pauses: Node.js warns of more than ten.
    signal.addEventListener('abort', () => this.pausing.forEach((stop) => stop.abort()));
  }

  mark(conversationId: string, seq: number, isGroup = false): void {
    const waiting = this.held.get(conversationId) ?? this.wanted.get(conversationId) ?? -1;
    if (seq <= waiting) return;
    if (this.pausing.has(conversationId)) {
      this.held.set(conversationId, seq);
      return;
    }
    this.wanted.set(conversationId, seq);
    if (isGroup && !this.signal.aborted) void this.pause(conversationId);
    void this.flush();
  }

  /** The cursors that no server has yet. */
  get unsent(): readonly (readonly [conversationId: string, seq: number])[] {
    return [...this.wanted, ...this.held];
  }

  /** Continues with cursors that were not sent before. `flush` sends them. */
  restore(unsent: readonly (readonly [conversationId: string, seq: number])[]): void {
    for (const [conversationId, seq] of unsent) this.wanted.set(conversationId, seq);
  }

  /** Sends the waiting cursors. Those that fail wait for the next call. */
  async flush(): Promise<void> {
    this.running ??= this.sendAll().finally(() => (this.running = undefined));
    await this.running;
  }

  private async sendAll(): Promise<void> {
    const postponed = new Set<string>();
    for (let next = first(this.wanted, postponed); next; next = first(this.wanted, postponed)) {
      const [conversationId, seq] = next;
      try {
        await this.client.markRead({ conversationId, seq }, { signal: this.signal });
      } catch (error) {
        if (this.signal.aborted) return;
        if (!(error instanceof ClientError)) throw error;
        if (error.lacksFiles) {
          postponed.add(conversationId);
          continue;
        }
        // If trying again cannot help, for example because the conversation no longer exists, continue with the others.
        if (!error.final) return;
      }
      if (this.wanted.get(conversationId) === seq) this.wanted.delete(conversationId);
    }
  }

  /** Forgets the cursor of a group that the user has left. */
  forget(conversationId: string): void {
    this.held.delete(conversationId);
    this.wanted.delete(conversationId);
  }

  /** Forgets all cursors. */
  clear(): void {
    this.held.clear();
    this.wanted.clear();
    this.clears += 1;
  }

  /** Makes one attempt to send what still waits, also for the end of a pause. */
  async finish(): Promise<void> {
    const { clears } = this;
    const held = [...this.held];
    this.held.clear();
    const stop = new AbortController();
    const sent = held.map(async ([conversationId, seq]) => {
      try {
        await this.client.markRead({ conversationId, seq }, { signal: stop.signal, patience: 0 });
      } catch {
        if (clears !== this.clears) return;
        // The next call of `flush` tries again.
        this.wanted.set(conversationId, Math.max(seq, this.wanted.get(conversationId) ?? 0));
      }
    });
    await Promise.race([
      Promise.allSettled([...sent, this.flush()]),
      this.client.clock.wait(finishTime, stop.signal),
    ]);
    stop.abort();
  }

  private async pause(conversationId: string): Promise<void> {
    const stop = new AbortController();
    this.pausing.set(conversationId, stop);
    await this.client.clock.wait(groupPause, stop.signal);
    this.pausing.delete(conversationId);
    const seq = this.held.get(conversationId);
    if (seq === undefined || this.signal.aborted) return;
    this.held.delete(conversationId);
    this.mark(conversationId, seq, true);
  }
}

function first(map: ReadonlyMap<string, number>, except: ReadonlySet<string>): [string, number] | undefined {
  for (const entry of map) if (!except.has(entry[0])) return entry;
  return undefined;
}
