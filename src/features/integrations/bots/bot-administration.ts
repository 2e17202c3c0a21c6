import type { Core } from '../../../chat/chat-host.js';
import { isId } from '../../../chat/context/ids.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { foldUsername } from '../../../chat/people/username.js';
import { requireAdministrator } from '../../../chat/service/staff-reader.js';
import type { Actor } from '../../../chat/service/staff.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { namePattern } from '../../../model/limits.js';
import type { BotMaker, BotRevocation, MakerChoice, ManagedBot } from '../../../model/managed-bots.js';
import { readManagedBots, readMaker } from './accounts/managed-bots.js';
import type { HookRow } from './tables.js';

/** What administrators do with bots. All methods throw ADMINISTRATORS_ONLY. */
export class BotAdministration {
  constructor(private readonly core: Pick<Core, 'context' | 'service' | 'sessions'>) {}

  async list(actor: Actor): Promise<readonly ManagedBot[]> {
    await this.admit(actor);
    const bots = await readManagedBots(this.core.context.store);
    // The role may have been lost during the reads.
    await this.admit(actor);
    return bots.map((bot) => ({ ...bot, credentials: bot.credentials.map(({ view }) => view) }));
  }

  /** Writes the audit log first, as `BotAuditLog` does. Throws ACCOUNT_NOT_FOUND. */
  async revoke(actor: Actor, choice: MakerChoice): Promise<BotRevocation> {
    await this.admit(actor);
    const [maker, bots] = await Promise.all([this.find(choice), readManagedBots(this.core.context.store)]);
    const all = bots.flatMap(({ accountId, credentials }) =>
      credentials.map((one) => ({ ...one, accountId })),
    );
    const own = all.filter(({ view }) => view.maker?.accountId === maker.accountId);
    await this.core.service.change({
      apply: (draft) => {
        draft.staff.requireAdministrator(actor);
        if (own.length > 0)
          draft.log(actor, {
            action: 'bot.revoke-all',
            subjectId: maker.accountId,
            subject: maker.username || maker.accountId,
            after: String(own.length),
          });
      },
    });
    for (const { accountId, id, hook } of own) {
      if (hook) await this.deleteHook(hook);
      else await this.core.sessions.revoke({ accountId, sessionId: '' }, id);
    }
    return {
      revoked: own.map(({ view }) => view),
      unknown: all.map(({ view }) => view).filter((one) => !one.maker),
    };
  }

  private async deleteHook(hook: HookRow): Promise<void> {
    await transact(this.core.context.store, async (tx) => {
      // Somebody else may have made the same command anew.
      if ((await tx.readRow(hook))?.record.createTime !== hook.record.createTime) return;
      tx.delete(hook);
      tx.useReserve();
    });
  }

  private async find(choice: MakerChoice): Promise<BotMaker> {
    if ('accountId' in choice) {
      if (isId(choice.accountId)) return readMaker(this.core.context.store, choice.accountId);
    } else if (namePattern.test(choice.username)) {
      const account = await readRow(
        this.core.context.store,
        tables.account.at(foldUsername(choice.username)),
      );
      if (account) return { accountId: account.record.id, username: account.record.username };
    }
    throw new ChatError('ACCOUNT_NOT_FOUND');
  }

  private async admit(actor: Actor): Promise<void> {
    await requireAdministrator(this.core.context.store, actor);
  }
}
