import type { Core } from '../../../chat/chat-host.js';
import { lastOwnerCheck } from '../../../chat/service/last-owner.js';
import type { ServiceTransaction } from '../../../chat/service/service-transaction.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import type { AccountDecisions } from '../../workspace/admin/account-decisions.js';
import { orderFor } from '../../workspace/admin/account-orders.js';
import { breakGlassTables } from '../single-sign-on/break-glass/break-glass-tables.js';
import { ScimError } from './scim-error.js';
import { scimSource, scimTables } from './tables.js';

type Parts = Pick<Core, 'context'> & { readonly decisions: AccountDecisions };
type Account = Pick<AccountRecord, 'id' | 'username'>;

/** Disables and enables accounts as an admin would, but never those that are needed when the provider fails. */
export class AccountActivation {
  constructor(private readonly parts: Parts) {}

  /** When this returns, the account's sessions have ended. Throws ScimError for a protected account. */
  async deactivate({ id, username }: Account): Promise<void> {
    const lastOf = await lastOwnerCheck(this.parts.context.store);
    const reads = [breakGlassTables.grant.at(id)] as const;
    const refusal = { text: '' };
    await this.parts.decisions.place(username, { reads }, (tx, account, [grant]) => {
      refusal.text = '';
      if (account?.id !== id || account.state !== 'active') return undefined;
      const last = lastOf(tx.staff, id);
      if (grant?.record.withdrawn === false) refusal.text = 'has emergency access';
      if (last) refusal.text = `is the last ${last}`;
      tx.put((refusal.text === '' ? scimTables.disabled : scimTables.spared).at(id), { time: tx.now });
      if (refusal.text !== '') return undefined;
      log(tx, 'account.disable', account, tx.staff.roleIn(account), 'disabled');
      if (tx.staff.roleOf(id)) tx.setStaff(tx.staff.with(id, username, 'member'));
      return orderFor(account, { state: 'disabled', endSessions: true });
    });
    if (refusal.text !== '')
      throw new ScimError(
        'mutability',
        `${username} ${refusal.text}, so only an owner can disable this account in Holdfast.`,
      );
  }

  /** An account that an admin has disabled stays disabled. No role comes back. */
  async activate({ id, username }: Account): Promise<void> {
    const reads = [scimTables.disabled.at(id), scimTables.spared.at(id)] as const;
    await this.parts.decisions.place(username, { reads }, (tx, account, [disabled, spared]) => {
      for (const row of [disabled, spared]) if (row) tx.delete(row);
      if (!disabled || account?.id !== id || account.state !== 'disabled') return undefined;
      log(tx, 'account.enable', account, 'disabled', 'active');
      return orderFor(account, { state: 'active' });
    });
  }
}

function log(
  tx: ServiceTransaction,
  action: 'account.disable' | 'account.enable',
  { id, username }: Account,
  before: string,
  after: string,
): void {
  tx.log(undefined, { action, actor: scimSource, subjectId: id, subject: username, before, after });
}
