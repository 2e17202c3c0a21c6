import type { ChatClient } from '../../../client/chat-client.js';
import { DrillClient } from '../../../client/rpc/drill-client.js';
import { drillPollInterval } from '../../../model/drill.js';

/** Tells of a drill that waits for an answer. */
export class DrillNotice {
  isPending = false;
  private timer: NodeJS.Timeout | undefined;
  private readonly closing = new AbortController();

  constructor(
    private readonly client: ChatClient,
    private readonly say: (text: string) => void,
  ) {}

  start(): void {
    void this.read();
    this.timer = setInterval(() => void this.read(), drillPollInterval).unref();
  }

  async answer(): Promise<void> {
    try {
      await DrillClient.of(this.client).answer({ signal: this.closing.signal });
      this.isPending = false;
      this.say('You have answered the drill.');
    } catch {
      if (!this.closing.signal.aborted) this.say('Your answer has not arrived. Try again: Ctrl-O, then y.');
    }
  }

  close(): void {
    clearInterval(this.timer);
    this.closing.abort();
  }

  private async read(): Promise<void> {
    try {
      this.isPending = await DrillClient.of(this.client).isPending({ signal: this.closing.signal });
      if (this.isPending) this.say('This is a drill. Please answer: Ctrl-O, then y.');
    } catch {
      // Offline, or the servers are older.
    }
  }
}
