import { findUnreachable, unreachableNote } from '../../client-node/urgent-text.js';
import type { ChatClient } from '../../client/chat-client.js';
import type { ChatModel } from '../../client/chat-model.js';
import { printable } from '../../client/display-text/printable.js';
import { UrgentNotifier } from '../../client/notifications/urgent-notifier.js';
import { UrgentClient } from '../../client/rpc/urgent-client.js';
import type { Message } from '../../client/types.js';
import type { Look } from '../render/row.js';
import { sentence } from '../widgets/form.js';

type UrgentNoticeDependencies = {
  readonly client: ChatClient;
  readonly model: ChatModel;
  readonly ring: () => void;
  readonly say: (text: string, tone?: Look['tone']) => void;
  readonly show: (message: Message) => void;
};

/** Tells of urgent messages in the last row, and rings while one waits for the user. */
export class UrgentNotice {
  private readonly notifier: UrgentNotifier;
  private readonly closing = new AbortController();

  constructor(private readonly parts: UrgentNoticeDependencies) {
    const { client, ring, say } = parts;
    this.notifier = new UrgentNotifier({
      list: async (signal) => UrgentClient.of(client).listPending({ signal }),
      clock: client.clock,
      ring: ({ sender }) => {
        ring();
        say(`Press Alt-A to view an urgent message from ${printable(sender)}.`, 'bad');
      },
    });
  }

  get hasPending(): boolean {
    return this.notifier.hasPending;
  }

  start(): void {
    this.notifier.start(this.parts.model);
  }

  close(): void {
    this.closing.abort();
    this.notifier.close();
  }

  /** Shows the latest message that waits for the user. */
  async showPending(): Promise<void> {
    const { client, say, show } = this.parts;
    const { signal } = this.closing;
    try {
      const pending = await UrgentClient.of(client).listPending({ signal });
      const latest = pending.at(-1);
      if (latest) show(latest.message);
      else say('You have no urgent messages to acknowledge.');
      if (pending.length > 1)
        say(`${pending.length} urgent messages are waiting. Press Alt-A again for the next one.`);
    } catch (error) {
      if (!signal.aborted) say(sentence(error), 'bad');
    }
  }

  async tellUnreachable(sent: Message): Promise<void> {
    const note = unreachableNote(await findUnreachable(this.parts.client, sent));
    if (note !== undefined && !this.closing.signal.aborted) this.parts.say(note, 'bad');
  }
}
