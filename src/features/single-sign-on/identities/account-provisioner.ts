import type { AccountDecisions } from '../../admin/account-decisions.js';
import { noOrder } from '../../admin/account-orders.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { newAccountId } from '../../../chat/context/ids.js';
import { ChatError, isRefusal } from '../../../chat/errors/chat-error.js';
import { foldUsername, validateUsername } from '../../../chat/people/username.js';
import { tables } from '../../../chat/tables/tables.js';
import type { LinkRecord } from '../tables.js';
import { optimistically, readRecord } from '../../../chat/store-access/optimistic.js';
import { adminReasons } from '../../admin/reasons.js';
import { signOnReasons } from '../reasons.js';
import type { IdentityLinks } from './identity-links.js';
import { usernamesFrom } from './usernames-from.js';

/** Creates accounts for people whom a provider or a directory knows. They have no password. */
export class AccountProvisioner {
  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'now' | 'random'>,
    private readonly decisions: Pick<AccountDecisions, 'place'>,
    private readonly links: IdentityLinks,
  ) {}

  /** The username that the best of these names gives. Undefined: somebody has it, or none can be a username. */
  async freeName(names: readonly string[]): Promise<string | undefined> {
    const [wanted] = usernamesFrom(names);
    if (wanted === undefined) return undefined;
    const taken = await readRecord(
      this.context.store,
      tables.account.key(foldUsername(wanted)),
      tables.account,
    );
    return taken ? undefined : wanted;
  }

  /**
   * The link is stored first, with the id and the name of the new account. So if this is interrupted, the person's next
   * sign-in completes it, and nobody gets two accounts. Throws USERNAME_TAKEN, LINK_TAKEN or an error about the username.
   */
  async create(link: LinkRecord, username: string, sourceName: string, address: string): Promise<string> {
    validateUsername(username);
    const { accountId, isThere } = await this.begin(link, username);
    if (isThere) return accountId;
    await this.decisions.place(username, { adds: true }, (tx, account) => {
      if (account?.id === accountId) return undefined;
      if (account) throw new ChatError(adminReasons.USERNAME_TAKEN);
      tx.log(undefined, {
        ...{ action: 'account.newcomer', actorId: accountId, actor: username, address },
        ...{ subjectId: accountId, subject: username, before: sourceName, after: 'member' },
      });
      const createTime = this.context.now();
      return { ...noOrder, kind: 'create', accountId, username, createTime, role: 'member' };
    });
    await this.links.put(accountId, { ...link, username: '' });
    return accountId;
  }

  /** The id for the account: that of another node which has begun to create it, or a new one. */
  private async begin(link: LinkRecord, username: string) {
    return optimistically(async () => {
      const begun = await this.links.find(link);
      if (begun?.record.username === '') return { accountId: begun.accountId, isThere: true };
      const accountId = begun?.accountId ?? newAccountId(this.context.random);
      try {
        await this.links.put(accountId, { ...link, username });
      } catch (error) {
        if (isRefusal(error, signOnReasons.LINK_TAKEN)) return undefined;
        throw error;
      }
      return { accountId, isThere: false };
    });
  }

  /** Whether the account of a link exists, or is still to be created. */
  async isThere(accountId: string): Promise<boolean> {
    return (
      (await readRecord(this.context.store, tables.profile.key(accountId), tables.profile)) !== undefined
    );
  }
}
