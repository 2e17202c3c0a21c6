import type { UrgentState } from '../../../model/content/urgent.js';
import type { ChatContext } from '../../context/chat-context.js';
import type { Caller, Message } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import type { Reason } from '../../errors/chat-error.js';
import { unlessUnreadable } from '../../errors/unreadable-pack.js';
import type { MessageChanges } from '../../messages/message-changes.js';
import type { Messages } from '../../messages/messages.js';
import { isUrgencyRefused } from '../../urgent/urgent-messages.js';
import type { UrgentMessages } from '../../urgent/urgent-messages.js';

type UrgentAlertsDependencies = {
  readonly context: ChatContext;
  readonly messages: Pick<Messages, 'send'>;
  readonly changes: Pick<MessageChanges, 'get'>;
  readonly urgent: Pick<UrgentMessages, 'resolve' | 'acknowledgeAtSource'>;
};

type SendRequest = Parameters<Messages['send']>[1];

const warning = '⚠️ This alert could not be sent as urgent, so it does not ring or escalate.';
const causes: Partial<Record<Reason, string>> = {
  URGENT_DENIED: 'This group allows no urgent messages.',
  URGENT_NO_RECIPIENTS: 'There is nobody to address.',
  URGENT_RECIPIENTS_TOO_MANY: 'It addresses too many people: name fewer in the first escalation step.',
  URGENT_RATE_EXCEEDED: 'This bot has sent too many urgent messages in the last hour.',
  URGENT_OPEN_TOO_MANY: 'Too many urgent messages are open here: acknowledge or cancel some.',
};

/** Sends and resolves the urgent messages of webhooks. Each method can be repeated. */
export class UrgentAlerts {
  constructor(private readonly parts: UrgentAlertsDependencies) {}

  /** If the urgency is refused, sends an ordinary message and a warning below it. */
  async send(bot: Caller, request: SendRequest): Promise<Message> {
    const { context, messages } = this.parts;
    let cause: string | undefined;
    let sent: Message;
    try {
      sent = await messages.send(bot, { ...request, content: { type: 'urgent', mode: 'any' } });
    } catch (error) {
      if (!(error instanceof ChatError && isUrgencyRefused(error))) throw error;
      context.logger.warn({ err: error }, 'an alert is posted without its urgency');
      cause = causes[error.reason];
      sent = await messages.send(bot, request);
    }
    // A repeated send returns the ordinary message of an earlier try, without the refusal.
    if (lacksUrgency(sent)) await this.warn(bot, { ...request, replyTo: sent.seq }, cause);
    return sent;
  }

  /** Undefined if the message is gone, or `seq` is 0. One in an unreadable pack counts as expired, so its alert rings again. */
  async stateOf(bot: Caller, conversationId: string, seq: number): Promise<UrgentState | undefined> {
    if (seq === 0) return undefined;
    const found = await unlessUnreadable(this.parts.changes.get(bot, { conversationId, seqs: [seq] }));
    if (!found) return 'expired';
    const [message] = found;
    return message?.content?.type === 'urgent' && !message.deleted ? message.content.state : undefined;
  }

  /** Does nothing if the message has ended or is gone. */
  async resolve(bot: Caller, conversationId: string, seq: number): Promise<void> {
    if ((await this.stateOf(bot, conversationId, seq)) === 'open')
      await this.parts.urgent.resolve(bot, { conversationId, seq });
  }

  /** Does nothing if the message has ended or is gone. */
  async acknowledge(bot: Caller, conversationId: string, seq: number): Promise<void> {
    if ((await this.stateOf(bot, conversationId, seq)) === 'open')
      await this.parts.urgent.acknowledgeAtSource(bot, { conversationId, seq });
  }

  private async warn(bot: Caller, request: SendRequest, cause = ''): Promise<void> {
    const [text, clientMessageId] = [`${warning} ${cause}`.trimEnd(), `${request.clientMessageId}:warning`];
    try {
      await this.parts.messages.send(bot, { ...request, text, clientMessageId });
    } catch (error) {
      // Another try has sent the warning with another cause.
      if (!(error instanceof ChatError && error.reason === 'CLIENT_MESSAGE_ID_REUSED')) throw error;
    }
  }
}

export function lacksUrgency({ content, deleted }: Message): boolean {
  return content?.type !== 'urgent' && !deleted;
}
