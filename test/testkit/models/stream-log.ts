import type { Caller, Event, Kinds } from '../../../src/chat/context/types.js';
import { ChatError } from '../../../src/chat/errors/chat-error.js';
import type { Chat } from '../../../src/features/create-chat.js';

/** What somebody has of a stream of events who takes it up again wherever it was cut off. */
export class StreamLog {
  /** All that was received, but for what came after the last event that could be gone on from. */
  events: Event[] = [];
  /** Why it has ended for ever. */
  ended: ChatError | undefined;
  private stop = new AbortController();
  private following: Promise<void> = Promise.resolve();
  private looks: (() => void)[] = [];

  constructor(
    private readonly caller: Caller,
    private readonly kinds: Kinds,
  ) {}

  /** Begins, or goes on after the last event, or after one that came so many before it; through any node. */
  follow(chat: Chat, back = 0): void {
    this.stop = new AbortController();
    const before = this.events.slice(0, Math.max(1, this.events.length - back));
    const last = before.findLastIndex(({ resumeToken }) => resumeToken !== '');
    this.events = this.events.slice(0, last + 1);
    const resumeToken = this.events.at(-1)?.resumeToken ?? '';
    const { signal } = this.stop;
    const stream = chat.delivery.subscribe(
      this.caller,
      { cursors: new Map(), resumeToken, kinds: this.kinds },
      { signal },
    );
    this.following = (async () => {
      try {
        for await (const event of stream) {
          if (signal.aborted) return;
          this.events.push(event);
          this.look();
        }
      } catch (error) {
        if (!(error instanceof ChatError)) throw error;
        this.ended = error;
        this.look();
      }
    })();
  }

  async cut(): Promise<void> {
    this.stop.abort();
    await this.following;
  }

  /** Until there is such an event, or the stream has ended. */
  async until(found: (event: Event) => boolean): Promise<void> {
    let seen = 0;
    while (!this.ended) {
      if (this.events.slice(seen).some(found)) return;
      seen = this.events.length;
      await new Promise<void>((resolve) => this.looks.push(resolve));
    }
  }

  /** Numbers of a conversation's messages, as they came. */
  seqs(conversationId: string): number[] {
    return this.events.flatMap(({ body }) =>
      body.type === 'message' && body.message.conversationId === conversationId ? [body.message.seq] : [],
    );
  }

  private look(): void {
    const { looks } = this;
    this.looks = [];
    for (const one of looks) one();
  }
}
