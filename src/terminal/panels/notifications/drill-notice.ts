import type { ChatClient } from '../../../client/chat-client.js';
import type { ChatModel } from '../../../client/chat-model.js';
import { DrillNotifier } from '../../../client/notifications/drill-notifier.js';
import { DrillClient, type PendingDrill } from '../../../client/rpc/drill-client.js';
import type { Look } from '../../render/row.js';

type Alarm = {
  readonly ring: () => void;
  /** An urgent message waits, and the last row belongs to it. */
  readonly isPaged: () => boolean;
};

/** Announces a drill in the last row, and rings as for an urgent message. */
export class DrillNotice {
  isPending = false;
  private notifier: DrillNotifier | undefined;
  private readonly closing = new AbortController();

  constructor(
    private readonly client: ChatClient,
    private readonly model: ChatModel,
    private readonly say: (text: string, tone?: Look['tone']) => void,
  ) {}

  start({ ring, isPaged }: Alarm): void {
    const announce = () => {
      if (!isPaged()) this.say('This is a drill. To acknowledge it, press Ctrl-O, then y.', 'bad');
    };
    const load = async (signal: AbortSignal): Promise<PendingDrill | undefined> => {
      const drill = await DrillClient.of(this.client).pending({ signal });
      // A drill that doesn't ring is announced once.
      if (drill?.ringSeconds === 0 && !this.isPending) announce();
      this.isPending = drill !== undefined;
      return drill;
    };
    this.notifier = new DrillNotifier({
      load,
      clock: this.client.clock,
      ring: () => {
        ring();
        announce();
      },
    });
    this.notifier.start(this.model);
  }

  async answer(): Promise<void> {
    try {
      const isOpen = await DrillClient.of(this.client).answer({ signal: this.closing.signal });
      this.isPending = false;
      this.say(isOpen ? 'You acknowledged the drill.' : 'The drill is over.');
    } catch {
      if (!this.closing.signal.aborted)
        this.say("Couldn't acknowledge the drill. To try again, press Ctrl-O, then y.", 'bad');
    }
  }

  close(): void {
    this.notifier?.close();
    this.closing.abort();
  }
}
