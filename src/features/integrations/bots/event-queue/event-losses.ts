import type { Core } from '../../../../chat/chat-host.js';
import { lruCache } from '../../../../chat/concurrency/lru-cache.js';
import { isGroupId } from '../../../../chat/context/ids.js';
import type { Caller } from '../../../../chat/context/types.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { isOfOneConversation } from '../../../../chat/errors/unreadable-pack.js';
import { read, readRows } from '../../../../chat/store-access/read-rows.js';
import { tables } from '../../../../chat/tables/tables.js';
import { StoreError } from '../../../../storage/kv/store-error.js';
import { groupBots } from '../accounts/group-bots.js';
import { warnOwners } from '../accounts/warn-owners.js';
import type { PressRecord } from '../interactions/interaction-tables.js';
import { commandIn, type SlashCommands } from '../interactions/slash-commands.js';
import { botEventTables, type BotEventRecord } from './bot-event-tables.js';

/** They name no conversation and no person, because the home channel's members may not be allowed to know them. */
const notices = {
  unacknowledged:
    "This bot's app didn't acknowledge an event, a command or a button press in time, so it may not have been handled. Check the app's log.",
  command_expired:
    "A command waited more than 10 minutes for this bot's app, so it wasn't run. Check that the app stays connected.",
  press_expired:
    "A button press waited a day for this bot's app, and was discarded. Check that the app is running and handles its buttons.",
  changes_skipped:
    "This bot's app was away for so long that it may have missed edits, deletions and reactions. It still gets all new messages.",
  restored:
    "The workspace was restored from a backup, so this bot's app may have missed events from before it reconnected.",
  response_rejected:
    "This bot's app responded to a command or a button press, but the response was rejected. The app was sent the reason.",
  delayed:
    "Some events for this bot's app are delayed, because their messages can't be read right now. Ask an admin to check the server.",
  internal_error:
    "An event couldn't be sent to this bot's app because of an error on the server. Ask an admin to check the server's log.",
};

export type LossReason = keyof typeof notices;
export const lossReasons = Object.keys(notices) as readonly LossReason[];

export type EventLoss = {
  readonly reason: LossReason;
  readonly conversationId: string;
  /** Empty if it is unknown which events were affected. */
  readonly events: readonly Pick<BotEventRecord, 'id' | 'type' | 'seq'>[];
  readonly cause?: unknown;
};

/** Milliseconds in which a bot posts one notice for each reason. */
const noticePeriod = 3_600_000;
/** Milliseconds after a restore in which a token's first connection counts as a reconnection. */
const restoreEcho = 7 * 86_400_000;

type LossDependencies = Pick<Core, 'context' | 'accesses' | 'changes' | 'messages' | 'sessions'> & {
  readonly commands: SlashCommands;
};

/** Makes it known that a bot has not got or not handled events: in the log, in a metric, and to its home channel's owners. */
export class EventLosses {
  /** On this node. A loss of unknown size counts as one. */
  readonly counts = new Map<LossReason, number>();
  private readonly posted = lruCache<string, string>(10_000);

  constructor(private readonly parts: LossDependencies) {}

  /** Call it before the events are forgotten. Throws if the store is unavailable, so that the caller tries again. */
  async report(bot: Caller, loss: EventLoss): Promise<void> {
    const { logger } = this.parts.context;
    const { reason, conversationId, events, cause } = loss;
    const about = { botId: bot.accountId, conversationId, reason };
    try {
      if (await this.concernsOwners(bot, loss)) await this.tellOwners(bot, reason);
    } catch (err) {
      if (isOutage(err)) throw err;
      logger.warn({ ...about, err }, "could not tell a bot's channel about undelivered events");
    }
    this.counts.set(reason, (this.counts.get(reason) ?? 0) + Math.max(1, events.length));
    logger.warn({ ...about, events: events.length, err: cause }, 'events were not delivered to a bot');
  }

  /** For a token without a queue. Backups have no queues, so a token from before a restore may have lost one. */
  async lossByRestore({ accountId, sessionId, homeId = '' }: Caller): Promise<EventLoss | undefined> {
    const { store, now } = this.parts.context;
    const [rewind, token] = await read(store, [tables.rewind.at(), tables.session.at(accountId, sessionId)]);
    if (!rewind || !token) return undefined;
    const { reopenedAt } = rewind.record;
    const isLost = token.record.createTime < reopenedAt && now() - reopenedAt < restoreEcho;
    return isLost ? { reason: 'restored', conversationId: homeId, events: [] } : undefined;
  }

  /** Only for a bot that has used Socket Mode. A link has done its job without the bot. */
  async reportExpired(botId: string, presses: readonly PressRecord[]): Promise<void> {
    const { context, sessions } = this.parts;
    const lost = presses.filter(({ button }) => !button.url);
    if (lost.length === 0) return;
    for (const { parts } of await readRows(context.store, botEventTables.queue.range(botId))) {
      const bot = await sessions
        .current({ accountId: botId, sessionId: parts[1] })
        .catch((error: unknown) => {
          if (isOutage(error)) throw error;
        });
      if (!bot) continue;
      for (const { id, conversationId, seq } of lost)
        await this.report(bot, {
          reason: 'press_expired',
          conversationId,
          events: [{ id, type: 'press', seq }],
        });
      return;
    }
  }

  /** A command that nobody has registered goes to all bots of a channel, and all but one are right to ignore it. */
  private async concernsOwners(bot: Caller, { reason, conversationId, events }: EventLoss): Promise<boolean> {
    const { context, changes, commands } = this.parts;
    const isIgnored = reason === 'unacknowledged' || reason === 'command_expired';
    if (!isIgnored || !isGroupId(conversationId) || events.some(({ type }) => type !== 'command'))
      return true;
    const bots = await groupBots(context.store, conversationId);
    if (!bots.some(({ accountId, reads }) => reads && accountId !== bot.accountId)) return true;
    const seqs = events.slice(0, 100).map(({ seq }) => seq);
    const names = (await changes.get(bot, { conversationId, seqs })).map((one) => commandIn(one)?.name);
    const registered = await commands.list(bot, conversationId);
    return registered.some(({ botId, name }) => botId === bot.accountId && names.includes(name));
  }

  private async tellOwners(bot: Caller, reason: LossReason): Promise<void> {
    const { accountId } = bot;
    const clientMessageId = `undelivered:${reason}:${Math.floor(this.parts.context.now() / noticePeriod)}`;
    if (this.posted.get(`${accountId} ${reason}`) === clientMessageId) return;
    await warnOwners(this.parts, bot, clientMessageId, notices[reason]);
    this.posted.set(`${accountId} ${reason}`, clientMessageId);
  }
}

/** Whether the whole store or node is out of service for now. */
export function isOutage(error: unknown): boolean {
  if (error instanceof ChatError) return error.code === 'UNAVAILABLE';
  return (
    error instanceof StoreError &&
    !isOfOneConversation(error) &&
    ['UNAVAILABLE', 'UNKNOWN_OUTCOME', 'CLOSED'].includes(error.code)
  );
}
