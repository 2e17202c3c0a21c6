import { createHash } from 'node:crypto';
import type { Core } from '../../../chat/chat-host.js';
import type { Caller } from '../../../chat/context/types.js';
import { isRefusal } from '../../../chat/errors/chat-error.js';
import { readPolicy } from '../../../chat/membership/read-policy.js';
import { tables } from '../../../chat/tables/tables.js';
import type { HeartbeatProblem } from '../../../model/content/monitors.js';
import type { BotOwner } from '../../integrations/bots/accounts/bot-audit-log.js';
import { botCaller } from '../../integrations/bots/accounts/bot-caller.js';
import { groupBots } from '../../integrations/bots/accounts/group-bots.js';
import type { Bots } from '../../integrations/bots/bots.js';
import { botReasons } from '../../integrations/bots/reasons.js';

/** `bot` is missing if it can't even post. */
export type SenderState = { readonly bot?: Caller; readonly problem?: HeartbeatProblem };

/** The ordinary bot that posts the alerts of a channel's monitors. It has no token. */
export class HeartbeatSender {
  constructor(private readonly parts: Pick<Core, 'context' | 'accesses'> & { readonly bots: Bots }) {}

  async inspect(groupId: string, botId: string): Promise<SenderState> {
    const { context, accesses } = this.parts;
    const bot = await botCaller(context.store, botId);
    if (!bot || bot.silenced) return { problem: 'senderRemoved' };
    const { access, rows } = await accesses.find(botId, groupId, [tables.group.at(groupId)]);
    if (rows[0]?.record.readOnly) return { problem: 'archived' };
    if (!access) return { problem: 'senderRemoved' };
    const { senders } = await readPolicy(context.store, groupId);
    return senders === 'nobody' ? { bot, problem: 'urgentOff' } : { bot };
  }

  /** Creates the bot or adds it again, if needed. Returns its account ID. */
  async provide(owner: BotOwner, conversationId: string): Promise<string> {
    const { context, bots } = this.parts;
    for (const { accountId, username, external } of await groupBots(context.store, conversationId)) {
      if (external || !/^heartbeats-[\da-f]{6}\[bot]$/.test(username)) continue;
      if ((await this.inspect(conversationId, accountId)).problem !== 'senderRemoved') return accountId;
    }
    const create = async (bytes: Uint8Array) =>
      bots.create(owner, { conversationId, name: `heartbeats-${Buffer.from(bytes).toString('hex', 0, 3)}` });
    // The same name brings back the same account, which repairs all of the channel's monitors.
    const { accountId, username } = await create(createHash('sha256').update(conversationId).digest()).catch(
      async (error: unknown) => {
        if (!isRefusal(error, botReasons.BOT_NAME_TAKEN)) throw error;
        return create(context.random(3));
      },
    );
    await bots.update(owner, { conversationId, name: username, displayName: 'Heartbeats' });
    return accountId;
  }
}
