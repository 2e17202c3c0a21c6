import type { ChatClient } from '../../../client/chat-client.js';
import type { ChatModel } from '../../../client/chat-model.js';
import { DrillClient } from '../../../client/rpc/drill-client.js';
import { LiveList } from '../../../client/state/live-list.js';

/** Tells of a drill that waits for an answer. */
export class DrillNotice {
  isPending = false;
  private readonly pending: LiveList<boolean>;
  private readonly closing = new AbortController();

  constructor(
    private readonly client: ChatClient,
    private readonly model: ChatModel,
    private readonly say: (text: string) => void,
  ) {
    this.pending = new LiveList(async (signal) => [await DrillClient.of(client).isPending({ signal })]);
  }

  start(): void {
    this.pending.subscribe(() => {
      this.isPending = this.pending.getSnapshot().items?.[0] === true;
      if (this.isPending) this.say('This is a drill. Please answer: Ctrl-O, then y.');
    });
    this.pending.start(this.model, 'drillChanged');
  }

  async answer(): Promise<void> {
    try {
      const isOpen = await DrillClient.of(this.client).answer({ signal: this.closing.signal });
      this.isPending = false;
      this.say(isOpen ? 'You have answered the drill.' : 'The drill is over.');
    } catch {
      if (!this.closing.signal.aborted) this.say('Your answer has not arrived. Try again: Ctrl-O, then y.');
    }
  }

  close(): void {
    this.pending.close();
    this.closing.abort();
  }
}
