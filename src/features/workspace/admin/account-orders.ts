import { isDeepStrictEqual } from 'node:util';
import type { Core } from '../../../chat/chat-host.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { hasFactor, noFactors } from '../../../chat/tables/factor-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { deleteIfUnchanged, deleteRows, transact } from '../../../chat/store-access/transaction.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { WorkReconciler } from '../../../chat/tasks/work-reconciler.js';
import { insertAccount } from './insert-account.js';
import { readAccount } from './managed-accounts.js';
import { adminReasons } from './reasons.js';
import { adminTables, type OrderRecord } from './tables.js';

type Order = RowOf<typeof adminTables.order>;

type Parts = Pick<
  Core,
  'context' | 'service' | 'sessions' | 'tasks' | 'owners' | 'admissions' | 'timing' | 'hooks'
>;

/** An order that changes nothing. */
export const noOrder: OrderRecord = {
  kind: 'change',
  accountId: '',
  username: '',
  createTime: 0,
  passwordHash: '',
  state: '',
  role: '',
  silenced: null,
  endSessions: false,
  keepName: false,
  erase: false,
  invitation: '',
  resetFactors: false,
};

/**
 * Carries out what administrators have decided about accounts. All steps are idempotent. Each step checks
 * that its order still exists, so that a node that was suspended can't undo a later decision.
 */
export class AccountOrders {
  /** Completes the orders that crashed nodes have left unfinished. */
  readonly reconciler: WorkReconciler;

  constructor(private readonly parts: Parts) {
    const kind = {
      name: 'admin_orders',
      range: adminTables.order.range(),
      // An order that fails blocks neither other orders nor the start.
      complete: async (folded: string) => this.finish(folded).catch(() => undefined),
      resume: async (folded: string) => this.finish(folded),
      warning: 'could not complete an admin action; will retry',
    };
    this.reconciler = new WorkReconciler(parts.context, kind, parts.timing);
  }

  /**
   * Carries out the order for a username, if there is one. Throws OUTCOME_UNKNOWN if that fails now; it is
   * retried soon. `isOwn`: the caller has stored the order, and gets USERNAME_TAKEN if the name was taken.
   */
  async finish(folded: string, { isOwn = false } = {}): Promise<void> {
    let done = true;
    try {
      const order = await readRow(this.parts.context.store, adminTables.order.at(folded));
      // Another node may have just carried out the order and ended sessions. Forget them here too.
      if (!order) this.parts.sessions.forget();
      else done = await this.run(order, isOwn);
    } catch (cause) {
      this.reconciler.resumeSoon(folded);
      throw new ChatError('OUTCOME_UNKNOWN', { cause });
    }
    if (!done && isOwn) throw new ChatError(adminReasons.USERNAME_TAKEN);
  }

  /** Returns false if an account could not be created because its name was taken. */
  private async run(order: Order, isOwn: boolean): Promise<boolean> {
    const { kind, accountId, keepName, erase, groups = [] } = order.record;
    const [folded] = order.parts;
    let done = true;
    if (kind === 'create') done = await this.create(order);
    else if (kind === 'change') await this.change(order);
    else if (kind === 'delete') await this.parts.tasks.delete(accountId, folded, { keepName, erase });
    else await this.rewrite(order, (account) => (account.state === 'reserved' ? undefined : account));
    try {
      if (done) await this.parts.admissions.join(accountId, groups);
    } catch (error) {
      if (!isOwn) throw error;
      // The account works without its groups. The order stays until the account has joined them.
      this.reconciler.resumeSoon(folded);
      return true;
    }
    if (done) await deleteIfUnchanged(this.parts.context.store, order);
    else await this.takeBack(order);
    return done;
  }

  /**
   * Undoes the order for an account that could not be created: releases the use of its invitation and removes
   * its role.
   */
  private async takeBack({ parts: [folded], record, revision }: Order): Promise<void> {
    const { accountId, username, invitation: id } = record;
    await this.parts.service.change({
      reads: [adminTables.order.at(folded), tables.serviceInvitation.at(id)],
      apply: (tx, [order, invitation]) => {
        // Another node has already done this.
        if (order?.revision !== revision) return;
        tx.delete(order);
        if (invitation) {
          const unused = { ...invitation.record, uses: Math.max(0, invitation.record.uses - 1) };
          tx.put(invitation, unused);
        }
        if (tx.staff.roleOf(accountId)) tx.setStaff(tx.staff.without(accountId));
        const after = 'not created: the name was taken';
        tx.log(undefined, { action: 'account.create', subjectId: accountId, subject: username, after });
      },
    });
  }

  /** Returns false if the name was taken. */
  private async create(order: Order): Promise<boolean> {
    const { store } = this.parts.context;
    const { accountId: id, username, createTime, passwordHash, role, displayName = '' } = order.record;
    const isOwn = async () => (await readAccount(store, username))?.id === id;
    if ((await isOwn()) || !(await this.isThere(order))) return true;
    await insertAccount(store, {
      id,
      username,
      createTime,
      passwordHash,
      displayName,
      role: role || 'member',
    });
    if (await isOwn()) return true;
    await deleteRows(store, [tables.profile.at(id)]);
    return false;
  }

  private async change(order: Order): Promise<void> {
    const { accountId, state, endSessions, passwordHash, role, silenced, resetFactors } = order.record;
    const [folded] = order.parts;
    if (resetFactors) await this.resetFactors(order);
    await this.rewrite(order, (account) => changed(account, order.record));
    const { store } = this.parts.context;
    // Rewrite the profile even if it stays the same, so that a concurrent login fails at its check.
    await transact(store, async (tx) => {
      const profile = await tx.readRow(tables.profile.at(accountId));
      if (!profile || profile.record.state === 'deleting' || !(await this.isThere(order))) return;
      tx.put(profile, { ...profile.record, state: state || profile.record.state });
      // Forget earlier wrong passwords, so that the person can log in with the new one at once.
      if (passwordHash !== '') tx.delete(tables.logins.at(accountId));
      tx.useReserve();
    });
    if (endSessions || state === 'disabled' || passwordHash !== '')
      await this.parts.sessions.endAll(accountId, '', async () => this.isThere(order));
    else if (role !== '' || silenced !== null) await this.markSessions(folded, accountId);
    if (state === 'disabled')
      await this.parts.owners.provide(accountId, folded, async () => this.isThere(order));
    if (state === '' || !(await this.isThere(order))) return;
    // Otherwise, enabling the account would bring the link back.
    const link = state === 'disabled' && (await readRow(store, tables.reset.at(accountId)));
    if (link) await deleteIfUnchanged(store, link);
    for (const hook of this.parts.hooks.all('accountState')) await hook(accountId, state);
  }

  /** The person finds out by the time that stays in the record. */
  private async resetFactors(order: Order): Promise<void> {
    const { store, now } = this.parts.context;
    await transact(store, async (tx) => {
      const factors = await tx.readRow(tables.factors.at(order.record.accountId));
      if (!factors || !hasFactor(factors.record) || !(await this.isThere(order))) return;
      tx.put(factors, { ...noFactors, resetTime: now() }, { erase: true });
      tx.useReserve();
    });
  }

  private async markSessions(folded: string, accountId: string): Promise<void> {
    const account = await readRow(this.parts.context.store, tables.account.at(folded));
    if (account?.record.id !== accountId) return;
    const { silenced, role } = account.record;
    await this.parts.sessions.mark(accountId, { silenced, guest: role === 'guest' });
  }

  /**
   * Changes the account record that the order concerns. `next` returns the new record; undefined deletes it.
   */
  private async rewrite(
    order: Order,
    next: (account: AccountRecord) => AccountRecord | undefined,
  ): Promise<void> {
    await transact(this.parts.context.store, async (tx) => {
      const account = await tx.readRow(tables.account.at(...order.parts));
      if (account?.record.id !== order.record.accountId || account.record.state === 'deleting') return;
      const record = next(account.record);
      if (isDeepStrictEqual(record, account.record) || !(await this.isThere(order))) return;
      if (record) tx.put(account, record, { erase: order.record.passwordHash !== '' });
      else tx.delete(account);
      tx.useReserve();
    });
  }

  private async isThere(order: Order): Promise<boolean> {
    return (await readRow(this.parts.context.store, order))?.revision === order.revision;
  }
}

function changed(account: AccountRecord, order: OrderRecord): AccountRecord {
  return {
    ...account,
    state: order.state || account.state,
    role: order.role || account.role,
    silenced: order.silenced ?? account.silenced,
    passwordHash: order.passwordHash || account.passwordHash,
  };
}

/** Makes an order for an existing account. */
export function orderFor({ id, username }: AccountRecord, order: Partial<OrderRecord>): OrderRecord {
  return { ...noOrder, accountId: id, username, ...order };
}
