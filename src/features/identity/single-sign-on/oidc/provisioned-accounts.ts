import type { Core } from '../../../../chat/chat-host.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { readAccounts } from '../../../../chat/people/account-lookup.js';
import { readStaff } from '../../../../chat/service/staff.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { AccountDecisions } from '../../../workspace/admin/account-decisions.js';
import { orderFor } from '../../../workspace/admin/account-orders.js';
import { unusedAmong } from '../identities/unused-accounts.js';
import type { FlowRecord } from '../tables.js';

type Parts = Pick<Core, 'context' | 'hooks'> & { readonly decisions: AccountDecisions };

/** The accounts that the provider has prepared for people who sign in for the first time. */
export class ProvisionedAccounts {
  constructor(private readonly parts: Parts) {}

  /**
   * `isFree`: false if the account has been used or has a role, because provisioning alone must open neither kind.
   * Undefined: the person has none. Throws ACCOUNT_DISABLED, so that a leaver gets no second account.
   */
  async find({ subject, objectId = '', label, names, verifiedAddress = '' }: FlowRecord) {
    const { context, hooks } = this.parts;
    const { store } = context;
    const person = { ids: [subject, objectId], names: [label, ...names], verifiedAddress };
    const accountId = await hooks.one('provisionedAccount')(person);
    if (accountId === undefined) return undefined;
    const account = (await readAccounts(store, [accountId]))[0]?.record;
    if (account?.id !== accountId || account.state !== 'active') throw new ChatError('ACCOUNT_DISABLED');
    const isUnused = (await unusedAmong(store, [account])).has(accountId);
    const isFree = isUnused && !(await readStaff(store)).roleOf(accountId);
    return { accountId, username: account.username, isFree };
  }

  /** An imported account joins the default channels only when its person arrives. A link for a first password ends. */
  async welcome(username: string): Promise<void> {
    await this.parts.decisions.place(username, { arrives: true }, (tx, account) => {
      if (account) tx.delete(tables.reset.at(account.id));
      return account && orderFor(account, {});
    });
  }
}
