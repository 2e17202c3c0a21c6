import { isBot } from '../../../model/bots.js';
import { RateLimit } from '../../concurrency/rate-limit.js';
import type { ChatContext } from '../../context/chat-context.js';
import { isGroupId } from '../../context/ids.js';
import type { Caller, Message, Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import type { Accesses } from '../../membership/access.js';
import type { MessageChanges } from '../../messages/message-changes.js';
import { groupBots, hasReadingToken } from './group-bots.js';

const rate = { burst: 60, perMinute: 60 };
/** Number of messages in a row that make a loop. */
export const maxBotRun = 20;
/** Milliseconds after which a loop is forgotten. */
const memory = 10 * 60_000;

/** Keeps bots from flooding their groups. */
export class BotGuard {
  private readonly changes: RateLimit;

  constructor(
    private readonly context: ChatContext,
    private readonly accesses: Accesses,
    private readonly messages: Pick<MessageChanges, 'get'>,
  ) {
    this.changes = new RateLimit(rate, context.elapsed);
  }

  /** Counts a change by a token, on this node. Throws BOT_TOO_FAST. */
  count({ sessionId }: Caller): void {
    const retryDelay = Math.ceil(this.changes.delay(sessionId));
    if (retryDelay > 0) throw new ChatError('BOT_TOO_FAST', { retryDelay });
    this.changes.take(sessionId);
  }

  /**
   * Call this before a bot sends a message. It decides by the group's last messages, so all nodes agree. Bots whose tokens
   * only post can't answer anybody: they are never refused, and their messages end a run as those of people do.
   * Throws BOT_LOOP.
   */
  async requireNoLoop(caller: Caller, groupId: string, clientMessageId: string): Promise<void> {
    // A bot's direct conversations are all with people.
    if (!isGroupId(groupId)) return;
    const { head } = await this.accesses.require(caller, groupId);
    if (head.seq <= maxBotRun) return;
    const seqs = Array.from({ length: maxBotRun }, (_, i) => head.seq - maxBotRun + 1 + i);
    const last = await this.messages.get(caller, { conversationId: groupId, seqs });
    if (!isRun(last, this.context.now())) return;
    // A retry adds nothing.
    if (last.some((one) => one.senderId === caller.accountId && one.clientMessageId === clientMessageId))
      return;
    const bots = await groupBots(this.context.store, groupId);
    const readers = new Set(
      bots.filter((bot) => bot.external ?? hasReadingToken(bot)).map(({ accountId }) => accountId),
    );
    const all = [caller.accountId, ...last.map(({ senderId }) => senderId)];
    if (all.every((id) => readers.has(id))) throw new ChatError('BOT_LOOP');
  }
}

/** Whether bots have written all these messages, and either quickly or by turns. */
function isRun(messages: readonly Message[], now: Time): boolean {
  const [first, last] = [messages[0], messages[maxBotRun - 1]];
  if (!first || !last || !messages.every(({ sender }) => isBot(sender))) return false;
  const turns = messages.filter(({ senderId }, i) => i > 0 && senderId !== messages[i - 1]?.senderId).length;
  return now - (turns >= maxBotRun / 2 ? last : first).createTime < memory;
}
