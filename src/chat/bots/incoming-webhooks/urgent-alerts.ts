import type { ChatContext } from '../../context/chat-context.js';
import type { Caller, Message } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import type { MessageChanges } from '../../messages/message-changes.js';
import type { Messages } from '../../messages/messages.js';
import { isUrgencyRefused } from '../../urgent/urgent-messages.js';
import type { UrgentMessages } from '../../urgent/urgent-messages.js';

type UrgentAlertsDependencies = {
  readonly context: ChatContext;
  readonly messages: Pick<Messages, 'send'>;
  readonly changes: Pick<MessageChanges, 'get'>;
  readonly urgent: Pick<UrgentMessages, 'resolve'>;
};

/** Sends and resolves the urgent messages of webhooks. Each method can be repeated. */
export class UrgentAlerts {
  constructor(private readonly parts: UrgentAlertsDependencies) {}

  /** Sends an ordinary message if the urgency is refused, so that the alert is not lost. */
  async send(bot: Caller, request: Parameters<Messages['send']>[1]): Promise<Message> {
    const { context, messages } = this.parts;
    try {
      return await messages.send(bot, { ...request, content: { type: 'urgent', mode: 'any' } });
    } catch (error) {
      // An earlier try may have sent the ordinary message.
      const isSent = error instanceof ChatError && error.reason === 'CLIENT_MESSAGE_ID_REUSED';
      if (!isSent && !isUrgencyRefused(error)) throw error;
      context.logger.warn({ err: error }, 'an alert is posted without its urgency');
      return messages.send(bot, request);
    }
  }

  /** `seq`: 0 for no message. */
  async isOpen(bot: Caller, conversationId: string, seq: number): Promise<boolean> {
    if (seq === 0) return false;
    const [message] = await this.parts.changes.get(bot, { conversationId, seqs: [seq] });
    return message?.content?.type === 'urgent' && message.content.state === 'open' && !message.deleted;
  }

  /** Does nothing if the message has ended or is gone. */
  async resolve(bot: Caller, conversationId: string, seq: number): Promise<void> {
    if (await this.isOpen(bot, conversationId, seq))
      await this.parts.urgent.resolve(bot, { conversationId, seq });
  }
}
