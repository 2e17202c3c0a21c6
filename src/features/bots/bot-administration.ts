import { namePattern } from '../../model/limits.js';
import type { BotMaker, BotRevocation, MakerChoice, ManagedBot } from '../../model/managed-bots.js';
import type { Store } from '../../storage/kv/store.js';
import type { SessionStore } from '../../chat/auth/sessions/session-store.js';
import { isId } from '../../chat/context/ids.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { foldUsername } from '../../chat/people/username.js';
import { tables } from '../../chat/tables/tables.js';
import { adminReader } from '../../chat/service/admin-reader.js';
import type { ServiceStore } from '../../chat/service/service-store.js';
import type { Actor } from '../../chat/service/staff.js';
import { readRecord, applied, optimistically } from '../../chat/store-access/optimistic.js';
import type { StoredHook } from './accounts/group-bots.js';
import { readManagedBots, readMaker } from './accounts/managed-bots.js';
import { botTables } from './tables.js';

/** What administrators do with bots. All methods throw ADMINISTRATORS_ONLY. */
export class BotAdministration {
  constructor(
    private readonly store: Store,
    private readonly service: ServiceStore,
    private readonly sessions: Pick<SessionStore, 'revoke'>,
  ) {}

  async list(actor: Actor): Promise<readonly ManagedBot[]> {
    await this.admit(actor);
    const bots = await readManagedBots(this.store);
    // The role may have been lost during the reads.
    await this.admit(actor);
    return bots.map((bot) => ({ ...bot, credentials: bot.credentials.map(({ view }) => view) }));
  }

  /** Writes the audit log first, as `BotAuditLog` does. Throws ACCOUNT_NOT_FOUND. */
  async revoke(actor: Actor, choice: MakerChoice): Promise<BotRevocation> {
    await this.admit(actor);
    const [maker, bots] = await Promise.all([this.find(choice), readManagedBots(this.store)]);
    const all = bots.flatMap(({ accountId, credentials }) =>
      credentials.map((one) => ({ ...one, accountId })),
    );
    const own = all.filter(({ view }) => view.maker?.accountId === maker.accountId);
    await this.service.change({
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
      else await this.sessions.revoke({ accountId, sessionId: '' }, id);
    }
    return {
      revoked: own.map(({ view }) => view),
      unknown: all.map(({ view }) => view).filter((one) => !one.maker),
    };
  }

  private async deleteHook({ groupId, id, record }: StoredHook): Promise<void> {
    const key = botTables.hook.key(groupId, id);
    await optimistically(async () => {
      const current = await readRecord(this.store, key, botTables.hook);
      // Somebody else may have made the same command anew.
      if (current?.record.createTime !== record.createTime) return true;
      const checks = [{ key, revision: current.revision }];
      return applied(await this.store.commit({ reserve: true, checks, writes: [{ type: 'delete', key }] }));
    });
  }

  private async find(choice: MakerChoice): Promise<BotMaker> {
    if ('accountId' in choice) {
      if (isId(choice.accountId)) return readMaker(this.store, choice.accountId);
    } else if (namePattern.test(choice.username)) {
      const account = await readRecord(
        this.store,
        tables.account.key(foldUsername(choice.username)),
        tables.account,
      );
      if (account) return { accountId: account.record.id, username: account.record.username };
    }
    throw new ChatError('ACCOUNT_NOT_FOUND');
  }

  private async admit(actor: Actor): Promise<void> {
    await adminReader(this.store, actor).read([]);
  }
}
