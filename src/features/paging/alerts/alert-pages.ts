import type { Core } from '../../../chat/chat-host.js';
import type { Caller, Message } from '../../../chat/context/types.js';
import { ChatError, isRefusal } from '../../../chat/errors/chat-error.js';
import { unlessUnreadable } from '../../../chat/errors/unreadable-pack.js';
import type { MessageStore } from '../../../chat/messages/message-store.js';
import type { SendRequest } from '../../../chat/messages/messages.js';
import { tables } from '../../../chat/tables/tables.js';
import { isUrgencyRefused } from '../../../chat/urgent/urgent-messages.js';
import { chargeUrgentSend, urgentSendName } from '../../../chat/urgent/urgent-rate.js';
import { stormLimits } from '../../../model/bots.js';
import type { UrgentState } from '../../../model/content/urgent.js';
import { CoveredAlerts } from './covered-alerts.js';
import { MergedAlerts } from './merged-alerts.js';
import type { AlertSender, PageLimit } from './alert-sender.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { alertLimits } from '../../../model/content/alert-limits.js';

export type AlertRequest = SendRequest & { readonly target: { readonly conversationId: string } };

/** `pages`: the message is urgent, or merged into a storm's page. */
export type SentAlert = { readonly message: Message; readonly pages: boolean };

const warning = "⚠️ This alert couldn't be sent as urgent, so it won't ring or escalate.";
const causes: Partial<Record<string, string>> = {
  URGENT_DENIED: "This channel doesn't allow urgent messages.",
  URGENT_NO_RECIPIENTS: 'There is no one to page.',
  URGENT_RECIPIENTS_TOO_MANY: 'It would page too many people. Put fewer people in the first escalation step.',
  URGENT_RATE_EXCEEDED: 'This bot has sent too many urgent messages in the last hour.',
  URGENT_OPEN_TOO_MANY: 'This channel has too many open urgent messages. Acknowledge or cancel some.',
};

/**
 * Sends and ends the pages of alerts. An alert is known by the number of its message, whether that is urgent or merged into
 * a storm's page. Each method can be repeated.
 */
export class AlertPages {
  private readonly merged: MergedAlerts;
  private readonly covered: CoveredAlerts;
  /** By bot: the sends that are being counted on this node. */
  private readonly charging = new Map<string, Set<string>>();

  constructor(private readonly core: Pick<Core, 'context' | 'messages' | 'changes' | 'urgent'>) {
    this.merged = new MergedAlerts(core.context);
    this.covered = new CoveredAlerts(core.context);
  }

  /** In a storm, merges the alert. If its urgency is refused for another reason, a warning follows the ordinary message. */
  async send(
    { caller: bot, ownPages = stormLimits.ownPages }: AlertSender,
    request: AlertRequest,
  ): Promise<SentAlert> {
    const { context, messages } = this.core;
    let message: Message;
    try {
      const isAlone = await this.reservePage(bot, request, ownPages);
      message = await messages.send(
        bot,
        isAlone ? { ...request, content: { type: 'urgent', mode: 'any' } } : request,
      );
    } catch (error) {
      if (!(error instanceof ChatError && isUrgencyRefused(error))) throw error;
      if (!isLimit(error)) {
        context.logger.warn(
          { err: error },
          'posting an alert as a normal message because it could not be made urgent',
        );
        // Under the same id, a repeated send could not tell this message from a merged one.
        const clientMessageId = `${request.clientMessageId}:plain`;
        return this.warn(
          bot,
          request,
          await messages.send(bot, { ...request, clientMessageId }),
          error.reason,
        );
      }
      message = await messages.send(bot, request);
    }
    if (!lacksUrgency(message)) return { message, pages: !message.deleted };
    await this.merged.add(message);
    return { message, pages: true };
  }

  /**
   * Undefined if there is no page. One that was deleted counts as resolved. One that is in an unreadable pack, or has dropped
   * off the list of unresolved alerts, counts as expired. In each case, the next trigger rings again.
   */
  async stateOf(sender: AlertSender, seq: number): Promise<UrgentState | undefined> {
    if (seq === 0) return undefined;
    const { caller: bot, groupId } = sender;
    const found = await this.find(bot, groupId, seq);
    if (!found) return 'expired';
    const [message] = found;
    if (!message || message.deleted) return 'resolved';
    if (message.content?.type === 'urgent') {
      const { state, endTime = Infinity, reopenTime } = message.content;
      const isOld = this.core.context.now() - endTime > alertLimits.botListedSeconds * 1_000;
      const isForgotten =
        isOld && reopenTime === undefined && !(await this.isListed(groupId, bot.accountId, seq));
      return isForgotten && state !== 'resolved' ? 'expired' : state;
    }
    const state = await this.merged.stateOf(groupId, bot.accountId, seq);
    if (state === 'open') {
      // The job can take a while to notice an acknowledgment.
      const pageSeq = await this.merged.pageOf(groupId, bot.accountId, seq);
      return (await this.stateOf(sender, pageSeq)) === 'acknowledged' ? 'acknowledged' : state;
    }
    const covered = await this.covered.find(groupId, bot.accountId, seq);
    return covered ? ((await this.stateOf(sender, covered.record.pageSeq)) ?? state) : state;
  }

  /** Whether the alert's own page, or its storm's, is or will be on the list of unresolved alerts until the alert recovers. */
  async isListed(groupId: string, botId: string, seq: number): Promise<boolean> {
    if ((await this.merged.stateOf(groupId, botId, seq)) === 'open') return true;
    const pageSeq = (await this.covered.find(groupId, botId, seq))?.record.pageSeq ?? seq;
    return (await readRow(this.core.context.store, tables.firing.at(groupId, pageSeq))) !== undefined;
  }

  async resolve({ caller, groupId }: AlertSender, seq: number): Promise<void> {
    await this.end(caller, groupId, seq, 'resolve');
  }

  /** A newer message pages for the alert, so no later event can resolve this one. */
  async supersede({ caller, groupId }: AlertSender, seq: number): Promise<void> {
    await this.end(caller, groupId, seq, 'supersede');
  }

  async acknowledge({ caller, groupId }: AlertSender, seq: number): Promise<void> {
    await this.end(caller, groupId, seq, 'acknowledgeAtSource');
  }

  /** Does nothing if the page is resolved or gone. A storm's page goes on for its other alerts. */
  private async end(
    bot: Caller,
    conversationId: string,
    seq: number,
    action: 'resolve' | 'supersede' | 'acknowledgeAtSource',
  ): Promise<void> {
    if (seq === 0) return;
    const [message] = (await this.find(bot, conversationId, seq)) ?? [];
    if (message?.content?.type !== 'urgent') {
      await this.merged.remove(conversationId, bot.accountId, seq);
      if (action === 'acknowledgeAtSource') return;
      await this.covered.remove(conversationId, bot.accountId, seq, async (pageSeq) =>
        this.end(bot, conversationId, pageSeq, action),
      );
    } else if (message.content.state !== 'resolved' && !message.deleted)
      await unlessUnreadable(this.core.urgent[action](bot, { conversationId, seq }));
  }

  private async find(
    bot: Caller,
    conversationId: string,
    seq: number,
  ): Promise<readonly Message[] | undefined> {
    return unlessUnreadable(this.core.changes.get(bot, { conversationId, seqs: [seq] }));
  }

  /** Whether the alert gets a page of its own. Throws URGENT_RATE_EXCEEDED if other sends have used up the bot's pages. */
  private async reservePage(
    { accountId }: Caller,
    request: AlertRequest,
    ownPages: PageLimit,
  ): Promise<boolean> {
    const { context } = this.core;
    const { conversationId } = request.target;
    if ((await context.store.count(tables.escalation.range(conversationId))) >= stormLimits.maxOpen)
      return false;
    const name = urgentSendName(conversationId, request);
    const names = this.charging.get(accountId) ?? new Set<string>();
    // These will use up the pages, and a whole burst would contend for one record.
    if (names.size >= ownPages.most && !names.has(name)) return false;
    this.charging.set(accountId, names.add(name));
    try {
      await chargeUrgentSend(context, accountId, name, ownPages);
      return true;
    } finally {
      if (names.delete(name) && names.size === 0) this.charging.delete(accountId);
    }
  }

  private async warn(
    bot: Caller,
    request: SendRequest,
    message: Message,
    reason: string,
  ): Promise<SentAlert> {
    if (lacksUrgency(message))
      await sendWarning(this.core.messages, bot, { ...request, text: warning, replyTo: message.seq }, reason);
    return { message, pages: message.content?.type === 'urgent' };
  }
}

/** Whether a refusal of urgency passes by itself. */
export function isLimit({ reason }: ChatError): boolean {
  return reason === 'URGENT_RATE_EXCEEDED' || reason === 'URGENT_OPEN_TOO_MANY';
}

/** Sends the request's text with the cause of a refusal, once for the request's id. */
export async function sendWarning(
  messages: Pick<MessageStore, 'send'>,
  bot: Caller,
  request: SendRequest,
  reason: string | undefined,
): Promise<void> {
  const text = `${request.text} ${(reason && causes[reason]) ?? ''}`.trimEnd();
  try {
    await messages.send(bot, { ...request, text, clientMessageId: `${request.clientMessageId}:warning` });
  } catch (error) {
    // Another try has sent the warning with another cause.
    if (!isRefusal(error, 'CLIENT_MESSAGE_ID_REUSED')) throw error;
  }
}

function lacksUrgency({ content, deleted }: Message): boolean {
  return content?.type !== 'urgent' && !deleted;
}
