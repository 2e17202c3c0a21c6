import { isGroupId } from '../../../../chat/context/ids.js';
import type { Caller } from '../../../../chat/context/types.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { checkedButtons, requireBotName } from '../../../../chat/message-log/buttons.js';
import { checkText } from '../../../../chat/message-log/message-text.js';
import { callerProfile } from '../../../../chat/people/account-lookup.js';
import { assertNotSilenced } from '../../../../chat/people/restrictions.js';
import { readRows } from '../../../../chat/store-access/read-rows.js';
import type { RowOf } from '../../../../chat/tables/table.js';
import { isBot } from '../../../../model/bots.js';
import {
  interactionLimits,
  type EphemeralChange,
  type EphemeralPost,
  type EphemeralReply,
  type EphemeralTarget,
} from '../../../../model/content/interactions.js';
import type { Revision } from '../../../../storage/kv/store.js';
import { botReasons } from '../reasons.js';
import { ExpiringRows, pressRows, rowId, type InteractionTimers } from './expiring-rows.js';
import { memberName, visibleRows, type InteractionDependencies } from './interaction-access.js';
import { interactionTables, type EphemeralRecord, type PressRecord } from './interaction-tables.js';

/** Texts of bots that only one person sees. They never enter a conversation's log. */
export class EphemeralReplies {
  private readonly rows: ExpiringRows<EphemeralRecord>;
  private readonly presses: ExpiringRows<PressRecord>;

  constructor(
    private readonly parts: InteractionDependencies,
    timers: InteractionTimers,
  ) {
    const { ephemeral: table, replyHead: head } = interactionTables;
    this.rows = new ExpiringRows(parts.context, timers, { table, head, announcesRemovals: true });
    this.presses = pressRows(parts.context, timers);
  }

  async post(caller: Caller, post: EphemeralPost): Promise<EphemeralReply> {
    const { context, accesses, blockCache } = this.parts;
    const { conversationId, accountId } = post;
    const botId = caller.accountId;
    const bot = (await callerProfile(context.store, botId)).record.username;
    requireBotName(bot);
    const body = checkedBody(caller, post);
    const id = replyId(botId, post);
    await accesses.requireWritable(caller, conversationId);
    const recipient = await memberName(this.parts, accountId, conversationId);
    if (recipient === undefined || isBot(recipient))
      throw new ChatError(botReasons.EPHEMERAL_RECIPIENT_INVALID);
    const all = await this.rows.list(accountId);
    const earlier = all.find((one) => one.id === id);
    if (earlier) return toReply(earlier);
    const threadSeq = await this.threadOf(post);
    const createTime = context.now();
    const expireTime = createTime + interactionLimits.lifetime;
    const record = { id, conversationId, threadSeq, botId, bot, ...body, createTime, expireTime };
    // A blocked bot's reply is stored too, or a replacement would reveal the block. It evicts only hidden replies.
    const blocked = await blockCache.by(accountId);
    const alike = all.filter((one) => blocked.has(one.botId) === blocked.has(botId));
    const evicted = alike.slice(0, Math.max(0, alike.length + 1 - interactionLimits.maxReplies));
    if (!(await this.rows.add(accountId, record, evicted)))
      throw new ChatError(botReasons.EPHEMERAL_RECIPIENT_INVALID);
    return toReply(record);
  }

  async replace(caller: Caller, change: EphemeralChange): Promise<EphemeralReply> {
    requireBotName(await this.parts.usernames.of(caller.accountId));
    const body = checkedBody(caller, change);
    const before = await this.rows.get(change.accountId, change.id);
    if (before?.botId !== caller.accountId) throw new ChatError(botReasons.EPHEMERAL_NOT_FOUND);
    await this.parts.accesses.requireWritable(caller, before.conversationId);
    if ((await memberName(this.parts, change.accountId, before.conversationId)) === undefined)
      throw new ChatError(botReasons.EPHEMERAL_RECIPIENT_INVALID);
    const record = { ...before, ...body };
    if (!(await this.rows.replace(change.accountId, record)))
      throw new ChatError(botReasons.EPHEMERAL_NOT_FOUND);
    return toReply(record);
  }

  /** Oldest first. */
  async list(caller: Caller): Promise<readonly EphemeralReply[]> {
    const rows = await visibleRows(this.parts.accesses, caller, await this.rows.list(caller.accountId));
    const blocked = await this.parts.blockCache.by(caller.accountId);
    return rows.filter(({ botId }) => !blocked.has(botId)).map(toReply);
  }

  /** Does nothing unless the caller is the reply's recipient or its bot. The bot takes back the reply's waiting presses too. */
  async dismiss(caller: Caller, { id, accountId = caller.accountId }: EphemeralTarget): Promise<void> {
    const row = await this.rows.get(accountId, id);
    if (!row || ![accountId, row.botId].includes(caller.accountId)) return;
    const rows = await visibleRows(this.parts.accesses, caller, [row]);
    if (rows.length > 0 && caller.accountId === row.botId) {
      const presses = await this.presses.list(row.botId);
      await this.presses.remove(
        row.botId,
        presses.filter(({ ephemeralId }) => ephemeralId === id),
      );
    }
    await this.rows.remove(accountId, rows);
  }

  /** The replies that a bot has written since a revision. Those from the time of a block must not appear after it. */
  async writtenSince(
    accountId: string,
    botId: string,
    since: Revision,
  ): Promise<readonly RowOf<typeof interactionTables.ephemeral>[]> {
    const { store, now } = this.parts.context;
    return (await readRows(store, interactionTables.ephemeral.range(accountId))).filter(
      ({ record, revision }) => record.botId === botId && revision > since && record.expireTime > now(),
    );
  }

  /** 0 if the recipient cannot open the thread, so that the reply is seen anyway. */
  private async threadOf({ accountId, conversationId, threadSeq = 0 }: EphemeralPost): Promise<number> {
    if (threadSeq === 0 || !isGroupId(conversationId)) return 0;
    const [message] = (await this.parts.views.read(accountId, conversationId, [threadSeq])) ?? [];
    return message ? (message.threadSeq ?? threadSeq) : 0;
  }
}

export function replyId(
  botId: string,
  post: Pick<EphemeralPost, 'conversationId' | 'accountId' | 'clientReplyId'>,
): string {
  return rowId(post.clientReplyId, [botId, post.conversationId, post.accountId]);
}

function checkedBody(
  caller: Caller,
  { text, buttons = [] }: Pick<EphemeralPost, 'text' | 'buttons'>,
): Pick<EphemeralReply, 'text' | 'buttons'> {
  assertNotSilenced(caller);
  checkText(text);
  return { text, buttons: checkedButtons(buttons) };
}

function toReply({ threadSeq, ...reply }: EphemeralRecord): EphemeralReply {
  return { ...reply, ...(threadSeq > 0 && { threadSeq }) };
}
