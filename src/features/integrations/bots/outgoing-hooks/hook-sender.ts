import type { Core } from '../../../../chat/chat-host.js';
import { lruCache } from '../../../../chat/concurrency/lru-cache.js';
import type { Caller, Message, Time } from '../../../../chat/context/types.js';
import { ChatError, isRefusal } from '../../../../chat/errors/chat-error.js';
import { importUnfinished } from '../../../../chat/store-access/import-state.js';
import { readRow } from '../../../../chat/store-access/read-rows.js';
import { readRewind } from '../../../../chat/store-access/rewind.js';
import { tryTransact } from '../../../../chat/store-access/transaction.js';
import { isBot } from '../../../../model/bots.js';
import { minute } from '../../../../platform/time/durations.js';
import type { Store } from '../../../../storage/kv/store.js';
import { botCaller } from '../accounts/bot-caller.js';
import type { BotCreators } from '../accounts/bot-creators.js';
import { isEphemeralResponse, responseText } from '../payloads/slack-text.js';
import type { ButtonPresses } from '../interactions/button-presses.js';
import type { EphemeralReplies } from '../interactions/ephemeral-replies.js';
import { botReasons } from '../reasons.js';
import { botTables, type HookRecord, type HookRow } from '../tables.js';
import { isTaken, problemOf, type HookResponse, type HookClient } from './hook-client.js';
import { argumentsIn, eventId, isReported, pressRequest, requestFor } from './hook-events.js';

/** Milliseconds for which an event is tried. */
const eventPatience = 24 * 60 * minute;
/** The same for a command, from the time when it was written: nobody wants it to be carried out hours later. */
const commandPatience = 2 * minute;
const longestPause = 10 * minute;
/** Number of messages that are looked at at a time. */
const together = 100;
/** Number of bots' messages in a row, each within a minute, after which no more are sent. */
export const maxHookBotRun = 100;

type HookSenderDependencies = Pick<Core, 'context' | 'accesses' | 'messages' | 'changes'> & {
  readonly hookClient: HookClient;
  readonly botCreators: BotCreators;
  readonly presses: ButtonPresses;
  readonly ephemeral: EphemeralReplies;
};

/**
 * Sends the events of hooks, in order. A hook follows its group as a client does, by the numbers of messages and of the change
 * log, so it needs no history of the store and keeps no text. Events get their numbers in a commit before they are sent. So
 * an event has one number, whichever node sends it and however often.
 */
export class HookSender {
  /** How far hooks have looked without finding anything, and the revision of their records then. It saves commits. */
  private readonly looked = lruCache<string, { readonly revision: number; readonly seq: number }>(10_000);

  constructor(private readonly parts: HookSenderDependencies) {}

  /** Does one step. Returns when the next one is due: 0 at once, Infinity when the group changes, undefined never. */
  async step(groupId: string, id: string, signal: AbortSignal): Promise<Time | undefined> {
    const { store, now } = this.parts.context;
    const hook = await readRow(store, botTables.hook.at(groupId, id));
    if (!hook) return undefined;
    const { stopped, retryTime, queue, accountId, command, events } = hook.record;
    if (stopped || (command === '' && events.every((one) => one === 'escalations'))) return Infinity;
    // The clock of the last node may have been ahead.
    if (retryTime > now() && retryTime - now() <= longestPause) return retryTime;
    if (await importUnfinished(store)) return now() + minute;
    const bot = await botCaller(store, accountId);
    if (!bot) return now() + longestPause;
    try {
      // The events wait, in case the creator comes back. A command's sender is told at once.
      if (command === '' && (await this.isWithheld(hook, bot))) return now() + minute;
      if (queue.length === 0 && events.includes('buttons') && (await this.sendPress(hook, bot, signal)))
        return 0;
      return queue.length === 0 ? await this.plan(hook, bot) : await this.send(hook, bot, signal);
    } catch (error) {
      // The bot was removed, or the group deleted.
      if (isRefusal(error, 'CONVERSATION_NOT_FOUND')) return Infinity;
      throw error;
    }
  }

  private async isWithheld(hook: HookRow, bot: Caller): Promise<boolean> {
    const { botCreators } = this.parts;
    if (!(await botCreators.isGone(hook))) return false;
    await botCreators.warnOfHook(bot, hook);
    return true;
  }

  /** Finds the next events: all new messages first, so that no change comes before its message. */
  private async plan(hook: HookRow, bot: Caller): Promise<Time> {
    const { record } = hook;
    const [conversationId] = hook.parts;
    const { accesses, changes } = this.parts;
    const { head } = await accesses.require(bot, conversationId);
    const name = hook.parts.join(' ');
    const looked = this.looked.get(name);
    const from = looked?.revision === hook.revision ? looked.seq : record.seq;
    if (head.seq > from) {
      const seq = Math.min(from + together, head.seq);
      const seqs = Array.from({ length: seq - from }, (_, i) => from + 1 + i);
      const found = await this.choose(hook, bot, await changes.get(asReader(bot), { conversationId, seqs }));
      const isSame = found.queue.length === 0 && found.botRun === record.botRun;
      if (isSame && seq - record.seq < together) this.looked.set(name, { revision: hook.revision, seq });
      else await this.save(hook, { ...found, seq });
      // A later message wakes the hook.
      if (!isSame || seq < head.seq || record.events.includes('changes')) return 0;
    }
    if (!record.events.includes('changes') || head.deletions <= record.change) return Infinity;
    try {
      const { messages, next } = await changes.list(asReader(bot), { conversationId, after: record.change });
      // A message that has come meanwhile goes first.
      if (messages.some(({ seq }) => seq > from)) return 0;
      const queue = messages.filter((one) => isReported(record, one, true)).map(({ seq }) => -seq);
      await this.save(hook, { queue, change: next, seq: from });
    } catch (error) {
      if (!isRefusal(error, 'CHANGES_NOT_KEPT')) throw error;
      await this.tell(
        hook,
        bot,
        `lost-${record.change}`,
        `${nameOf(record)} fell too far behind and missed some changes.`,
      );
      await this.save(hook, { change: head.deletions });
    }
    return 0;
  }

  /** The new messages to report. Leaves out long runs of other bots, which may be answers to this hook. */
  private async choose(hook: HookRow, bot: Caller, messages: readonly Message[]) {
    const { record } = hook;
    let { botRun, botTime } = record;
    const queue: number[] = [];
    for (const message of messages) {
      if (!isBot(message.sender)) botRun = 0;
      if (!isReported(record, message, false)) continue;
      if (isBot(message.sender)) {
        botRun = message.createTime - botTime < minute ? botRun + 1 : 1;
        botTime = message.createTime;
      }
      if (botRun <= maxHookBotRun) queue.push(message.seq);
      if (botRun !== maxHookBotRun + 1) continue;
      const text = `${nameOf(record)} is skipping messages from other bots because they seem to be in a loop. It will include them again when they pause or a person posts.`;
      await this.tell(hook, bot, `loop-${message.seq}`, text);
    }
    return { queue, botRun, botTime };
  }

  private async send(hook: HookRow, bot: Caller, signal: AbortSignal): Promise<Time> {
    const { context, changes, hookClient } = this.parts;
    const { record } = hook;
    const [conversationId] = hook.parts;
    const [next = 0, ...queue] = record.queue;
    const done = { queue, lastNumber: record.lastNumber + 1, failTime: 0, retryTime: 0 };
    const [message] = await changes.get(asReader(bot), { conversationId, seqs: [Math.abs(next)] });
    const isCommand = record.command !== '';
    // Deleting or editing a command takes it back.
    if (!message || (isCommand && (message.editTime ?? argumentsIn(record, message) === undefined))) {
      await this.save(hook, done);
      return 0;
    }
    if (isCommand && (await this.parts.botCreators.isGone(hook))) {
      const text = `/${record.command} wasn't sent because its creator no longer has access. A channel owner can revoke the command on the channel's Bots tab and create it again.`;
      await this.tell(hook, bot, 'answer', text, message);
      await this.save(hook, done);
      return 0;
    }
    const rewind = await readRewind(context.store);
    if (isCommand && rewind && message.createTime <= rewind.keptUntil) {
      const text = `/${record.command} wasn't sent again because the workspace was restored to an earlier state and the command may already have run.`;
      await this.tell(hook, bot, 'answer', text, message);
      await this.save(hook, done);
      return 0;
    }
    if (isCommand && context.now() - message.createTime > commandPatience) {
      const why = record.problem === '' ? '' : `: ${record.problem}`;
      await this.tell(hook, bot, 'answer', `/${record.command} got no response${why}.`, message);
      await this.save(hook, done);
      return 0;
    }
    const answer = await hookClient.call(
      requestFor(hook, message, context.now(), rewind?.generation),
      signal,
    );
    const wasTaken = isTaken(answer);
    if (!wasTaken && signal.aborted) return 0;
    const problem = wasTaken ? '' : problemOf(answer);
    // A receiver that refuses a command has decided.
    const isRefused =
      isCommand && answer.status >= 300 && answer.status < 500 && ![408, 429].includes(answer.status);
    if (!wasTaken && !isRefused) return this.fail(hook, bot, answer);
    if (isCommand) {
      const text = wasTaken ? await responseText(answer) : `/${record.command} was rejected: ${problem}.`;
      if (text !== '' && wasTaken && isEphemeralResponse(answer))
        await this.tellSender(hook, bot, text, message);
      else if (text !== '') await this.tell(hook, bot, 'answer', text, message);
    }
    await this.save(hook, { ...done, problem });
    return 0;
  }

  /** Tries to deliver the group's oldest press. False if there was nothing to do. */
  private async sendPress(hook: HookRow, bot: Caller, signal: AbortSignal): Promise<boolean> {
    const { context, hookClient, presses } = this.parts;
    const press = (await presses.list(bot)).find(({ conversationId }) => conversationId === hook.parts[0]);
    const recovered = { failTime: 0, retryTime: 0, problem: '' };
    if (!press) {
      // The press that failed has expired, or another program has confirmed it. The next event gets its full time.
      if (hook.record.failTime > 0) await this.save(hook, recovered);
      return hook.record.failTime > 0;
    }
    const answer = await hookClient.call(pressRequest(hook.record, press, context.now()), signal);
    if (isTaken(answer)) {
      await presses.confirm(bot, [press.id]);
      if (hook.record.failTime > 0) await this.save(hook, recovered);
    } else if (!signal.aborted) await this.fail(hook, bot, answer);
    return true;
  }

  /** Answers a command so that only its sender sees it. */
  private async tellSender(hook: HookRow, bot: Caller, text: string, to: Message): Promise<void> {
    const place = { conversationId: hook.parts[0], accountId: to.senderId, threadSeq: to.threadSeq };
    try {
      await this.parts.ephemeral.post(bot, { ...place, text, clientReplyId: eventId(hook.record, to) });
    } catch (error) {
      // A retry would repeat the command.
      if (!isRefusal(error, botReasons.EPHEMERAL_RECIPIENT_INVALID, 'SILENCED', 'GROUP_ARCHIVED'))
        throw error;
    }
  }

  /** Waits half as long as the event has failed so far. */
  private async fail(hook: HookRow, bot: Caller, answer: HookResponse): Promise<Time> {
    const { record } = hook;
    const now = this.parts.context.now();
    const failTime = record.failTime || now;
    const problem = problemOf(answer);
    const isCommand = record.command !== '';
    if (!isCommand && (answer.status === 410 || now - failTime >= eventPatience)) {
      const text = `${nameOf(record)} has stopped: ${problem}. A channel owner can resume it without losing any messages.`;
      await this.tell(hook, bot, `stop-${hook.revision}`, text);
      await this.save(hook, { failTime, problem, stopped: true });
      return 0;
    }
    const pause = Math.max(1_000, (now - failTime) / 2, answer.wait);
    const retryTime = now + Math.ceil(Math.min(pause, isCommand ? commandPatience / 4 : longestPause));
    await this.save(hook, { failTime, problem, retryTime });
    return 0;
  }

  /** Posts as the bot, once for each `occasion` of the next event. */
  private async tell(
    { parts: [groupId], record }: HookRow,
    bot: Caller,
    occasion: string,
    text: string,
    to?: Message,
  ) {
    const clientMessageId = `${eventId(record)}:${occasion}`;
    const request = {
      target: { conversationId: groupId },
      text,
      clientMessageId,
      knownSeq: to?.seq ?? record.seq,
    };
    try {
      await this.parts.messages.send(bot, {
        ...request,
        replyTo: to?.seq ?? 0,
        threadSeq: to?.threadSeq ?? 0,
      });
    } catch (error) {
      // An earlier attempt has posted another answer, or the bot can't post. A retry would repeat the command.
      const final = ['CLIENT_MESSAGE_ID_REUSED', 'SILENCED', 'REPLY_NOT_FOUND', 'GROUP_ARCHIVED'];
      if (!(error instanceof ChatError && final.includes(error.reason))) throw error;
    }
  }

  private async save(hook: HookRow, change: Partial<HookRecord>): Promise<void> {
    await saveHook(this.parts.context.store, hook, change);
  }
}

/** Does nothing if an owner or another node has changed the hook meanwhile. The next step reads it again. */
export async function saveHook(store: Store, hook: HookRow, change: Partial<HookRecord>): Promise<void> {
  await tryTransact(store, (tx) => {
    tx.check(hook, hook);
    tx.put(hook, { ...hook.record, ...change });
    tx.useReserve();
  });
}

/** Without the path, which can be a secret. */
function nameOf({ url }: HookRecord): string {
  return `The outgoing webhook to \`${new URL(url).host}\``;
}

/** The scope marks the caller as a bot, which gets no preview after its removal. */
export function asReader(bot: Caller): Caller {
  return { ...bot, scope: 'read' };
}
