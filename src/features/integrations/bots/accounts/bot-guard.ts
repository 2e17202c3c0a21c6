import type { Core } from '../../../../chat/chat-host.js';
import { RateLimit } from '../../../../chat/concurrency/rate-limit.js';
import { isGroupId } from '../../../../chat/context/ids.js';
import type { Caller, Message, Time } from '../../../../chat/context/types.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { botLimits, isBot, type Bot, type Hook } from '../../../../model/bots.js';
import { botReasons } from '../reasons.js';
import type { BotReads } from './bot-reads.js';
import { groupBots } from './group-bots.js';

/** Number of messages in a row that make a loop. */
export const maxBotRun = 20;
/** Milliseconds without a message that end a loop. */
const pause = 10 * 60_000;
const floodNotice =
  '⚠️ This bot is posting too fast, so some of its posts are being refused. ' +
  "Alerts may be late, or missing if their sender doesn't retry. Check your monitoring tool.";

/** Keeps bots from flooding their groups. */
export class BotGuard {
  private readonly changes: RateLimit;
  private readonly posts: RateLimit;
  private readonly notices: RateLimit;

  constructor(
    private readonly core: Pick<Core, 'context' | 'accesses' | 'messages' | 'changes'>,
    private readonly reads: BotReads,
  ) {
    const { elapsed } = core.context;
    this.changes = new RateLimit(botLimits.changes, elapsed);
    this.posts = new RateLimit(botLimits.posts, elapsed);
    this.notices = new RateLimit({ burst: 1, perMinute: 0.1 }, elapsed);
  }

  /** Counts a change by a token, on this node. Throws BOT_TOO_FAST. */
  count({ sessionId }: Caller): void {
    const retryDelay = take(this.changes, sessionId);
    if (retryDelay > 0) throw new ChatError('BOT_TOO_FAST', { retryDelay });
  }

  /**
   * Like `count`, for the requests that monitoring tools send. Their limit has room for a storm of alerts, and the bot's home
   * group is told when it is exceeded.
   */
  async countPost(bot: Caller): Promise<void> {
    const retryDelay = take(this.posts, bot.sessionId);
    if (retryDelay === 0) return;
    if (take(this.notices, bot.accountId) === 0) await this.reportFlood(bot);
    throw new ChatError('BOT_TOO_FAST', { retryDelay });
  }

  /**
   * Call this before a bot sends a message that is not an alert. It decides by stored data, so all nodes agree. Bots that
   * don't read the group can't answer anybody: they are never refused, and their messages end a run as those of people do.
   * Throws BOT_LOOP.
   */
  async requireNoLoop(caller: Caller, groupId: string, clientMessageId: string): Promise<void> {
    const { context, accesses, changes } = this.core;
    // A bot's direct conversations are all with people.
    if (!isGroupId(groupId)) return;
    const { head } = await accesses.require(caller, groupId);
    if (head.seq <= maxBotRun) return;
    const bots = await groupBots(context.store, groupId);
    const reads = async (id: string): Promise<boolean> => {
      const bot = bots.find(({ accountId }) => accountId === id);
      return bot !== undefined && this.isReading(bot, groupId);
    };
    if (!(await reads(caller.accountId))) return;
    const seqs = Array.from({ length: maxBotRun }, (_, i) => head.seq - maxBotRun + 1 + i);
    const last = await changes.get(caller, { conversationId: groupId, seqs });
    if (!isRun(last, context.now())) return;
    // A retry adds nothing.
    if (last.some((one) => one.senderId === caller.accountId && one.clientMessageId === clientMessageId))
      return;
    const senders = [...new Set(last.map(({ senderId }) => senderId))];
    if ((await Promise.all(senders.map(reads))).every(Boolean)) throw new ChatError(botReasons.BOT_LOOP);
  }

  private async isReading(bot: Bot, groupId: string): Promise<boolean> {
    if (bot.hooks.some(hearsBots)) return true;
    return this.reads.hasRead(bot.accountId, groupId, pause);
  }

  private async reportFlood(bot: Caller): Promise<void> {
    const { context, accesses, messages } = this.core;
    const conversationId = bot.homeId ?? '';
    try {
      const knownSeq = (await accesses.require(bot, conversationId)).head.seq;
      const notice = { text: floodNotice, clientMessageId: `flood:${knownSeq}`, knownSeq };
      await messages.send(bot, { target: { conversationId }, ...notice });
    } catch (err) {
      context.logger.warn({ err }, "could not warn a channel that its bot's posts are being rejected");
    }
  }
}

/** Returns the milliseconds to wait, or 0 if the unit was taken. */
function take(limit: RateLimit, name: string): number {
  const delay = Math.ceil(limit.delay(name));
  if (delay === 0) limit.take(name);
  return delay;
}

function hearsBots({ withBots, stopped, events }: Hook): boolean {
  return withBots && !stopped && (events.includes('messages') || events.includes('changes'));
}

/** Whether bots have written all these messages without a pause, and either quickly or by turns. */
function isRun(messages: readonly Message[], now: Time): boolean {
  const [first] = messages;
  if (!first || messages.length < maxBotRun || !messages.every(({ sender }) => isBot(sender))) return false;
  if (messages.some(({ createTime }, i) => (messages[i + 1]?.createTime ?? now) - createTime >= pause))
    return false;
  const turns = messages.filter(({ senderId }, i) => i > 0 && senderId !== messages[i - 1]?.senderId).length;
  return turns >= maxBotRun / 2 || now - first.createTime < pause;
}
