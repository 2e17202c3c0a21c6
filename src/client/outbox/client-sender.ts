import type { ChatClient } from '../chat-client.js';
import { ClientError } from '../client-error.js';
import { isFound } from '../rules/conversation-names.js';
import type { Message, OutboxTarget } from '../types.js';
import type { MessageChange } from './outbox-change.js';
import type { OutboxSender } from './outbox-sender.js';

/** Maximum of messages in one request to delete them. */
const maxSeqs = 100;

/** Makes the calls of an outbox. `patience`: milliseconds for one attempt. */
export class ClientSender implements OutboxSender {
  constructor(
    private readonly client: ChatClient,
    private readonly patience: number,
  ) {}

  async send(request: Parameters<OutboxSender['send']>[0], signal: AbortSignal): Promise<Message> {
    return this.client.sendMessage(request, { signal, patience: this.patience });
  }

  async edit(
    { conversationId, seq, editTime }: Message,
    text: string,
    signal: AbortSignal,
  ): Promise<Message> {
    const options = { signal, patience: this.patience };
    return this.client.changes.edit({ conversationId, seq, text, base: { editTime } }, options);
  }

  async change(change: MessageChange, id: string, signal: AbortSignal): Promise<Message | undefined> {
    const { client } = this;
    const options = { signal, patience: this.patience };
    if (change.kind === 'edit') return client.changes.edit({ ...change, clientEditId: id }, options);
    if (change.kind === 'react') await client.changes.react(change, options);
    else if (change.kind === 'vote') await client.changes.vote(change, options);
    else {
      for (let from = 0; from < change.seqs.length; from += maxSeqs)
        await client.deleteMessages({ ...change, seqs: change.seqs.slice(from, from + maxSeqs) }, options);
    }
    return undefined;
  }

  async find(target: OutboxTarget, signal: AbortSignal, { isUrgent = false } = {}) {
    const options = { signal, patience: this.patience };
    if (isFound(target)) {
      const givesUp = (error: unknown) => isUrgent && error instanceof ClientError && error.lacksFiles;
      try {
        return (await this.client.listMessages({ target, pageSize: 1 }, { ...options, givesUp })).items[0];
      } catch (error) {
        if (givesUp(error)) return undefined;
        throw error;
      }
    }
    // Loaded only here, because the page never needs it.
    const { findGroup } = await import('../lookup/find-group.js');
    const { id, headSeq } = await findGroup(this.client, target.group, options);
    return { conversationId: id, seq: headSeq };
  }
}
