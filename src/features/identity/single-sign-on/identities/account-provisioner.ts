import type { Core } from '../../../../chat/chat-host.js';
import type { AccountDecisions } from '../../../workspace/admin/account-decisions.js';
import { noOrder } from '../../../workspace/admin/account-orders.js';
import { newAccountId } from '../../../../chat/context/ids.js';
import { ChatError, isRefusal } from '../../../../chat/errors/chat-error.js';
import { validateUsername } from '../../../../chat/people/username.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { LinkRecord } from '../tables.js';
import { optimistically } from '../../../../chat/store-access/optimistic.js';
import { readRow } from '../../../../chat/store-access/read-rows.js';
import { maxDisplayName } from '../../../../model/limits.js';
import { readAccount } from '../../../workspace/admin/managed-accounts.js';
import { adminReasons } from '../../../workspace/admin/reasons.js';
import { signOnReasons } from '../reasons.js';
import type { IdentityLinks } from './identity-links.js';
import { usernamesFrom } from './usernames-from.js';

type Parts = Pick<Core, 'context' | 'profiles'> & {
  readonly decisions: AccountDecisions;
  readonly links: IdentityLinks;
};

/** Creates accounts for people whom a provider or a directory knows. They have no password. */
export class AccountProvisioner {
  constructor(private readonly parts: Parts) {}

  /** The username that the best of these names gives. Undefined: somebody has it, or none can be a username. */
  async freeName(names: readonly string[]): Promise<string | undefined> {
    const [wanted] = usernamesFrom(names);
    if (wanted === undefined) return undefined;
    return (await readAccount(this.parts.context.store, wanted)) ? undefined : wanted;
  }

  /**
   * The link is stored first, with the id and the name of the new account. So if this is interrupted, the person's next
   * sign-in completes it, and nobody gets two accounts. Throws USERNAME_TAKEN, LINK_TAKEN or an error about the username.
   */
  async create(link: LinkRecord, username: string, sourceName: string, address: string): Promise<string> {
    validateUsername(username);
    const { accountId, isThere } = await this.begin(link, username);
    if (isThere) return accountId;
    await this.parts.decisions.place(username, { adds: true }, (tx, account) => {
      if (account?.id === accountId) return undefined;
      if (account) throw new ChatError(adminReasons.USERNAME_TAKEN);
      tx.log(undefined, {
        action: 'account.newcomer',
        actorId: accountId,
        actor: username,
        address,
        subjectId: accountId,
        subject: username,
        before: sourceName,
        after: 'member',
      });
      const createTime = this.parts.context.now();
      return { ...noOrder, kind: 'create', accountId, username, createTime, role: 'member' };
    });
    await this.parts.links.put(accountId, { ...link, username: '' });
    return accountId;
  }

  /** A display name that is not permitted here keeps nobody out. */
  async setDisplayName(accountId: string, name: string): Promise<void> {
    if (name === '') return;
    try {
      await this.parts.profiles.set({ accountId }, { displayName: name.slice(0, maxDisplayName) });
    } catch (error) {
      if (!(error instanceof ChatError)) throw error;
    }
  }

  /** The id for the account: that of another node which has begun to create it, or a new one. */
  private async begin(link: LinkRecord, username: string) {
    return optimistically(async () => {
      const begun = await this.parts.links.find(link);
      if (begun?.record.username === '') return { accountId: begun.accountId, isThere: true };
      const accountId = begun?.accountId ?? newAccountId(this.parts.context.random);
      try {
        await this.parts.links.put(accountId, { ...link, username });
      } catch (error) {
        if (isRefusal(error, signOnReasons.LINK_TAKEN)) return undefined;
        throw error;
      }
      return { accountId, isThere: false };
    });
  }

  /** Whether the account of a link exists, or is still to be created. */
  async isThere(accountId: string): Promise<boolean> {
    return (await readRow(this.parts.context.store, tables.profile.at(accountId))) !== undefined;
  }
}
