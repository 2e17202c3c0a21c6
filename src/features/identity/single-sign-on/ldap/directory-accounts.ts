import type { AccountDecisions } from '../../../workspace/admin/account-decisions.js';
import { orderFor } from '../../../workspace/admin/account-orders.js';
import type { Core } from '../../../../chat/chat-host.js';
import { isRefusal } from '../../../../chat/errors/chat-error.js';
import { recentAuditEntries } from '../../../../chat/service/recent-audit-entries.js';
import { tables } from '../../../../chat/tables/tables.js';
import { readRow } from '../../../../chat/store-access/read-rows.js';
import { directoryId, type Directory } from '../identities/directory.js';
import type { GroupSync } from '../identities/group-sync.js';
import type { Link, IdentityLinks } from '../identities/identity-links.js';
import { warnOnce, type Warn } from '../identities/warn-once.js';

/** Milliseconds for which an interrupted `disable` is completed. */
const recoveryPeriod = 3_600_000;

type Parts = Pick<Core, 'context'> & {
  readonly decisions: AccountDecisions;
  readonly directory: Directory;
  readonly links: IdentityLinks;
  readonly outsideGroups: GroupSync;
};

/** Disables accounts of people who have left the directory, and enables them if they come back. */
export class DirectoryAccounts {
  private readonly warn: Warn;

  constructor(private readonly parts: Parts) {
    this.warn = warnOnce(parts.context);
  }

  /**
   * `links`: the account's links to the directory. Each of them enables it again if its entry returns. Returns false for
   * the last owner, who stays signed in, because a session may be their only way to appoint another owner.
   */
  async disable(accountId: string, links: readonly Link[]): Promise<boolean> {
    const { context, outsideGroups, directory } = this.parts;
    // While the account is active: a person who comes back gets roles and groups anew.
    await outsideGroups
      .withdraw({ accountId, source: directoryId, sourceName: directory.name })
      .catch((error: unknown) =>
        context.logger.warn(
          { err: error, accountId },
          'could not remove the roles and channels of someone who left the LDAP directory',
        ),
      );
    try {
      if (!(await this.change(accountId, 'disabled'))) return true;
    } catch (error) {
      if (!isRefusal(error, 'LAST_SERVICE_OWNER')) throw error;
      this.warn(accountId, { accountId }, 'the last workspace owner has left the LDAP directory');
      return false;
    }
    for (const link of links) await this.parts.links.setAdmitted(link, false);
    return true;
  }

  /**
   * Marks the links that an interrupted `disable` has missed. `links`: unmarked links of disabled accounts. Only the
   * audit log says whether the directory or an admin has disabled an account.
   */
  async completeDisabling(links: readonly Link[]): Promise<void> {
    if (links.length === 0) return;
    const { context, directory } = this.parts;
    const open = new Set(links.map(({ accountId }) => accountId));
    const entries = recentAuditEntries(context.store, context.now() - recoveryPeriod);
    for await (const { action, subjectId, by, actor } of entries) {
      const isLatest = action === 'account.disable' && open.delete(subjectId);
      if (!isLatest || by !== 'nobody' || actor !== directory.name) continue;
      for (const link of links)
        if (link.accountId === subjectId) await this.parts.links.setAdmitted(link, false);
    }
  }

  /** Only for accounts that `disable` has disabled. */
  async enable(link: Link): Promise<void> {
    await this.change(link.accountId, 'active');
    // A link that stayed marked could later enable an account that an administrator has disabled.
    for (const one of await this.parts.links.of(link.accountId))
      if (one.record.issuer === directoryId && !one.record.admitted)
        await this.parts.links.setAdmitted(one, true);
  }

  /** Returns false if the account has that state already, for example because an administrator has disabled it. */
  private async change(accountId: string, state: 'active' | 'disabled'): Promise<boolean> {
    const { context, decisions, directory } = this.parts;
    // Also of a disabled account.
    const profile = await readRow(context.store, tables.profile.at(accountId));
    if (!profile) return false;
    const isDone = { now: false };
    await decisions.place(profile.record.username, {}, (tx, account) => {
      isDone.now =
        account?.id === accountId && account.state === (state === 'active' ? 'disabled' : 'active');
      if (!account || !isDone.now) return undefined;
      const { username: subject } = account;
      const before = state === 'active' ? 'disabled' : tx.staff.roleIn(account);
      if (state === 'disabled' && tx.staff.roleOf(accountId))
        tx.setStaff(tx.staff.with(accountId, subject, 'member'));
      const action = state === 'active' ? 'account.enable' : 'account.disable';
      tx.log(undefined, {
        action,
        actor: directory.name,
        subjectId: accountId,
        subject,
        before,
        after: state,
      });
      return orderFor(account, state === 'active' ? { state } : { state, endSessions: true });
    });
    return isDone.now;
  }
}
