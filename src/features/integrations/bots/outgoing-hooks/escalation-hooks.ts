import { createHash } from 'node:crypto';
import type { Core } from '../../../../chat/chat-host.js';
import type { Caller, Message } from '../../../../chat/context/types.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { readRow } from '../../../../chat/store-access/read-rows.js';
import { botCaller } from '../accounts/bot-caller.js';
import type { BotCreators } from '../accounts/bot-creators.js';
import { ifMember } from '../accounts/if-member.js';
import { botReasons } from '../reasons.js';
import { botTables, type HookRow } from '../tables.js';
import { isTaken, problemOf, type HookClient } from './hook-client.js';
import { messageJson, signedRequest } from './hook-events.js';
import { asReader, saveHook } from './hook-sender.js';

/** A step of an urgent message's escalation that names a hook. */
export type HookEscalation = {
  readonly conversationId: string;
  readonly seq: number;
  readonly hookId: string;
  /** Position in the group's policy, from 1. */
  readonly step: number;
  /** Those whom the gateway should reach. */
  readonly people: readonly { readonly accountId: string; readonly username: string }[];
  /** The message in the page; '' if the servers do not know their addresses. */
  readonly link: string;
};

/** `failed`: another try may work. `dropped`: the receiver has refused it, or the hook, its bot or the message is gone. */
export type HookOutcome = 'sent' | 'failed' | 'dropped';

/** Calls the hooks of escalation steps at once: beside a hook's queue of events, and also if that has stopped. */
export class EscalationHooks {
  constructor(
    private readonly parts: Pick<Core, 'context' | 'changes'> & {
      readonly hookClient: HookClient;
      readonly botCreators: BotCreators;
    },
  ) {}

  /** Throws HOOK_NOT_FOUND unless a step of this group can name the hook. */
  async require(groupId: string, hookId: string): Promise<void> {
    if (!(await this.find(groupId, hookId))) throw new ChatError(botReasons.HOOK_NOT_FOUND);
  }

  /** Makes one request, whose id is the same for each try on each node. Throws only if the store fails. */
  async send(escalation: HookEscalation, signal: AbortSignal): Promise<HookOutcome> {
    const { context, hookClient, botCreators } = this.parts;
    const { conversationId, seq, hookId, step, people, link } = escalation;
    const hook = await this.find(conversationId, hookId);
    const bot = hook && (await botCaller(context.store, hook.record.accountId));
    const found = bot && (await this.read(bot, conversationId, seq));
    if (!hook || !bot || !found || found.deleted) return 'dropped';
    const isWithheld = await botCreators.isGone(hook);
    const message = isWithheld ? withoutContent(found) : found;
    // Numbers of messages are used again after a backup is restored.
    const hash = createHash('sha256').update(hook.record.secret).update(String(message.createTime));
    const event = {
      type: 'urgent.escalated',
      id: `esc_${hash.digest('hex').slice(0, 16)}_${seq}_${step}`,
      conversation_id: conversationId,
      step,
      people: people.map(({ accountId, username }) => ({ account_id: accountId, username })),
      text: message.text,
      link,
      message: messageJson(message),
    };
    const answer = await hookClient.call(signedRequest(hook.record, event, context.now()), signal);
    const { status } = answer;
    if (!signal.aborted) await this.noteProblem(hook, isTaken(answer) ? '' : problemOf(answer));
    if (isWithheld && !signal.aborted) await botCreators.warnOfHook(bot, hook);
    if (isTaken(answer)) return 'sent';
    return status >= 500 || [0, 408, 429].includes(status) ? 'failed' : 'dropped';
  }

  /** Finds no slash commands, whose ids begin with a slash. */
  private async find(groupId: string, id: string): Promise<HookRow | undefined> {
    return /^[\w-]{1,32}$/.test(id)
      ? readRow(this.parts.context.store, botTables.hook.at(groupId, id))
      : undefined;
  }

  /** A hook gets only what its bot may read. */
  private async read(bot: Caller, conversationId: string, seq: number): Promise<Message | undefined> {
    return (await ifMember(this.parts.changes.get(asReader(bot), { conversationId, seqs: [seq] })))?.[0];
  }

  /** Shows owners a failing gateway. While ordinary events wait, the hook's state is theirs. */
  private async noteProblem(hook: HookRow, problem: string): Promise<void> {
    const { store, logger } = this.parts.context;
    if (problem === hook.record.problem || hook.record.queue.length > 0) return;
    await saveHook(store, hook, { problem }).catch((err: unknown) =>
      logger.warn({ err }, 'could not save the state of an outgoing webhook'),
    );
  }
}

/** Enough for a gateway to page. The message's `content` has only the state of the page. */
function withoutContent(message: Message): Message {
  const text = 'An urgent message in Holdfast needs your response.';
  return { ...message, text, mentions: [], reactions: [], files: [] };
}
