import { requireUnencrypted } from '../../../../chat/context/ids.js';
import type { Caller } from '../../../../chat/context/types.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { requireBotName } from '../../../../chat/message-log/buttons.js';
import { assertNotSilenced } from '../../../../chat/people/restrictions.js';
import { read } from '../../../../chat/store-access/read-rows.js';
import { tables } from '../../../../chat/tables/tables.js';
import { isBot } from '../../../../model/bots.js';
import {
  interactionLimits,
  type ButtonPress,
  type PressRequest,
} from '../../../../model/content/interactions.js';
import { botReasons } from '../reasons.js';
import type { EphemeralReplies } from './ephemeral-replies.js';
import { pressRows, rowId, type ExpiringRows, type InteractionTimers } from './expiring-rows.js';
import { memberName, visibleRows, type InteractionDependencies } from './interaction-access.js';
import type { PressRecord } from './interaction-tables.js';
import { withMessages } from './withdrawn-rows.js';

/** Keeps each press for its bot, until the bot confirms it, it expires or its message is deleted. */
export class ButtonPresses {
  private readonly rows: ExpiringRows<PressRecord>;

  constructor(
    private readonly parts: InteractionDependencies,
    timers: InteractionTimers,
    private readonly ephemeral: EphemeralReplies,
  ) {
    this.rows = pressRows(parts.context, timers);
  }

  async press(caller: Caller, request: PressRequest): Promise<void> {
    const { context, accesses, usernames } = this.parts;
    const { accountId } = caller;
    const { conversationId, buttonId, rowId: row = '', ephemeralId = '' } = request;
    const seq = ephemeralId === '' ? (request.seq ?? 0) : 0;
    assertNotSilenced(caller);
    requireUnencrypted(conversationId);
    if (isBot(await usernames.of(accountId))) throw new ChatError('BOT_SCOPE_DENIED');
    await accesses.requireWritable(caller, conversationId);
    const id = rowId(request.clientPressId, [accountId, conversationId, seq, ephemeralId, row, buttonId]);
    const source = await this.sourceOf(caller, request);
    if (!source) throw new ChatError(botReasons.BUTTON_NOT_FOUND);
    const { botId, buttons, threadSeq = 0 } = source;
    // The bot may have answered the first attempt by removing the button.
    if (await this.rows.wasAdded(botId, id)) return;
    const button = buttons.find((one) => one.id === buttonId && (one.rowId ?? '') === row);
    if (!button || (await memberName(this.parts, botId, conversationId)) === undefined)
      throw new ChatError(botReasons.BUTTON_NOT_FOUND);
    // Concurrent presses can pass these limits by a few, rather than conflict with each other.
    const waiting = await this.rows.list(botId);
    if (isFull(waiting, accountId) && isFull(await withMessages(context.store, waiting), accountId))
      throw new ChatError(botReasons.PRESSES_TOO_MANY);
    const pressTime = context.now();
    const expireTime = pressTime + interactionLimits.lifetime;
    const record = {
      id,
      conversationId,
      seq,
      ephemeralId,
      threadSeq,
      button,
      accountId,
      pressTime,
      expireTime,
    };
    if (!(await this.rows.add(botId, record))) throw new ChatError(botReasons.BUTTON_NOT_FOUND);
  }

  /** Oldest first. Leaves out the presses on deleted messages, and those of people who have been deleted or disabled since. */
  async list(bot: Caller): Promise<readonly ButtonPress[]> {
    const rows = await withMessages(this.parts.context.store, await this.waiting(bot));
    const profiles = await read(
      this.parts.context.store,
      rows.map(({ accountId }) => tables.profile.at(accountId)),
    );
    return rows.flatMap((row, i) => {
      const profile = profiles[i]?.record;
      return profile?.state === 'active' ? [toPress(row, profile.username)] : [];
    });
  }

  async confirm(bot: Caller, ids: readonly string[]): Promise<void> {
    const confirmed = new Set(ids);
    const rows = (await this.waiting(bot)).filter(({ id }) => confirmed.has(id));
    await this.rows.remove(bot.accountId, rows);
  }

  private async waiting(bot: Caller): Promise<readonly PressRecord[]> {
    requireBotName(await this.parts.usernames.of(bot.accountId));
    return visibleRows(this.parts.accesses, bot, await this.rows.list(bot.accountId));
  }

  /** The message or the ephemeral reply, if the caller sees it. */
  private async sourceOf(caller: Caller, { conversationId, seq = 0, ephemeralId = '' }: PressRequest) {
    if (ephemeralId !== '')
      return (await this.ephemeral.list(caller)).find(
        (one) => one.id === ephemeralId && one.conversationId === conversationId,
      );
    const [message] = (await this.parts.views.read(caller.accountId, conversationId, [seq])) ?? [];
    if (!message || !isBot(message.sender)) return undefined;
    const { senderId: botId, content, deleted, threadSeq } = message;
    return { botId, threadSeq, buttons: content?.type === 'buttons' && !deleted ? content.buttons : [] };
  }
}

function isFull(waiting: readonly PressRecord[], accountId: string): boolean {
  const own = waiting.filter((one) => one.accountId === accountId);
  return waiting.length >= interactionLimits.maxPresses || own.length >= interactionLimits.maxPressesOfPerson;
}

function toPress(record: PressRecord, username: string): ButtonPress {
  const { id, conversationId, seq, ephemeralId, threadSeq, button, accountId, pressTime } = record;
  return {
    id,
    conversationId,
    seq,
    ...(ephemeralId !== '' && { ephemeralId }),
    ...(threadSeq > 0 && { threadSeq }),
    button,
    accountId,
    username,
    pressTime,
  };
}
