import type { Write } from '../../storage/kv/store.js';
import type { SessionStore } from '../../chat/auth/sessions/session-store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { GroupAdmissions } from '../../chat/groups/group-admissions.js';
import type { GroupOwners } from '../../chat/groups/group-owners.js';
import { encodeAccount } from '../../chat/people/account-lookup.js';
import { hasFactor, noFactors } from '../../chat/tables/factor-tables.js';
import type { AccountRecord } from '../../chat/tables/tables.js';
import { tables } from '../../chat/tables/tables.js';
import type { ServiceStore } from '../../chat/service/service-store.js';
import { applied, optimistically, readRecord } from '../../chat/store-access/optimistic.js';
import type { Stored } from '../../chat/store-access/optimistic.js';
import type { UnfinishedTasks } from '../../chat/tasks/unfinished-tasks.js';
import { WorkReconciler } from '../../chat/tasks/work-reconciler.js';
import type { WorkReconcilerOptions } from '../../chat/tasks/work-reconciler.js';
import { adminReasons } from './reasons.js';
import { adminTables } from './tables.js';
import type { OrderRecord } from './tables.js';

type Order = Stored<OrderRecord>;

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
  private readonly left: WorkReconciler;

  constructor(
    private readonly context: ChatContext,
    private readonly service: ServiceStore,
    private readonly sessions: SessionStore,
    private readonly tasks: UnfinishedTasks,
    private readonly owners: GroupOwners,
    private readonly admissions: Pick<GroupAdmissions, 'join'>,
    options: WorkReconcilerOptions,
  ) {
    const kind = {
      name: 'admin_orders',
      range: adminTables.order.range(),
      // An order that fails blocks neither other orders nor the start.
      complete: async (folded: string) => this.finish(folded).catch(() => undefined),
      resume: async (folded: string) => this.finish(folded),
      warning: 'a decision of an administrator could not be carried out yet; it is tried again',
    };
    this.left = new WorkReconciler(context, kind, options);
  }

  /** Completes the orders that crashed nodes have left unfinished, now and later. Throws StoreError. */
  async start(): Promise<void> {
    await this.left.start();
  }

  async close(): Promise<void> {
    await this.left.close();
  }

  /**
   * Carries out the order for a username, if there is one. Throws OUTCOME_UNKNOWN if that fails now; it is
   * retried soon. `isOwn`: the caller has stored the order, and gets USERNAME_TAKEN if the name was taken.
   */
  async finish(folded: string, { isOwn = false } = {}): Promise<void> {
    let done = true;
    try {
      const order = await readRecord(this.context.store, adminTables.order.key(folded), adminTables.order);
      // Another node may have just carried out the order and ended sessions. Forget them here too.
      if (!order) this.sessions.forget();
      else done = await this.run(folded, order, isOwn);
    } catch (cause) {
      this.left.resumeSoon(folded);
      throw new ChatError('OUTCOME_UNKNOWN', { cause });
    }
    if (!done && isOwn) throw new ChatError(adminReasons.USERNAME_TAKEN);
  }

  /** Returns false if an account could not be created because its name was taken. */
  private async run(folded: string, order: Order, isOwn: boolean): Promise<boolean> {
    const { kind, accountId, keepName, erase, groups = [] } = order.record;
    let done = true;
    if (kind === 'create') done = await this.create(folded, order);
    else if (kind === 'change') await this.change(folded, order);
    else if (kind === 'delete') await this.tasks.delete(accountId, folded, { keepName, erase });
    else await this.release(folded, order);
    try {
      if (done) await this.admissions.join(accountId, groups);
    } catch (error) {
      if (!isOwn) throw error;
      // The account works without its groups. The order stays until the account has joined them.
      this.left.resumeSoon(folded);
      return true;
    }
    if (done) await this.remove(folded, order);
    else await this.takeBack(folded, order);
    return done;
  }

  private async remove(folded: string, { revision }: Order): Promise<void> {
    const key = adminTables.order.key(folded);
    const checks = [{ key, revision }];
    await this.context.store.commit({ reserve: true, checks, writes: [{ type: 'delete', key }] });
  }

  /**
   * Undoes the order for an account that could not be created: releases the use of its invitation and removes
   * its role.
   */
  private async takeBack(folded: string, { record, revision }: Order): Promise<void> {
    const { accountId, username, invitation: id } = record;
    await this.service.change({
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
  private async create(folded: string, order: Order): Promise<boolean> {
    const { store } = this.context;
    const { accountId: id, username, createTime, passwordHash, role } = order.record;
    const key = tables.account.key(folded);
    const profileKey = tables.profile.key(id);
    const before = await readRecord(store, key, tables.account);
    if (before?.record.id === id || !(await this.isThere(folded, order))) return true;
    // Write the profile first, so that every account that can be found has one.
    const value = tables.profile.encode({ username, createTime, state: 'active' });
    await store.commit({
      checks: [{ key: profileKey, revision: null }],
      writes: [{ type: 'put', key: profileKey, value }],
    });
    const account = {
      id,
      username,
      createTime,
      passwordHash,
      state: 'active' as const,
      role: role || 'member',
    };
    await store.commit({
      checks: [{ key, revision: null }],
      writes: [{ type: 'put', key, value: encodeAccount(account) }],
    });
    const now = await readRecord(store, key, tables.account);
    if (now?.record.id === id) return true;
    await store.commit({ reserve: true, checks: [], writes: [{ type: 'delete', key: profileKey }] });
    return false;
  }

  private async change(folded: string, order: Order): Promise<void> {
    const { accountId, state, endSessions, passwordHash, role, silenced, resetFactors } = order.record;
    if (resetFactors) await this.resetFactors(folded, order);
    await this.rewrite(folded, order, (account) => changed(account, order.record));
    const { store } = this.context;
    // Rewrite the profile even if it stays the same, so that a concurrent login fails at its check.
    await optimistically(async () => {
      const key = tables.profile.key(accountId);
      const profile = await readRecord(store, key, tables.profile);
      if (!profile || profile.record.state === 'deleting' || !(await this.isThere(folded, order)))
        return true;
      const value = tables.profile.encode({ ...profile.record, state: state || profile.record.state });
      const checks = [{ key, revision: profile.revision }];
      const writes: Write[] = [{ type: 'put', key, value }];
      // Forget earlier wrong passwords, so that the person can log in with the new one at once.
      if (passwordHash !== '') writes.push({ type: 'delete', key: tables.logins.key(accountId) });
      return applied(await store.commit({ reserve: true, checks, writes }));
    });
    if (endSessions || state === 'disabled' || passwordHash !== '') await this.sessions.endAll(accountId, '');
    else if (role !== '' || silenced !== null) await this.markSessions(folded, accountId);
    if (state === 'disabled')
      await this.owners.provide(accountId, folded, async () => this.isThere(folded, order));
  }

  /** The person finds out by the time that stays in the record. */
  private async resetFactors(folded: string, order: Order): Promise<void> {
    const { store, now } = this.context;
    const key = tables.factors.key(order.record.accountId);
    await optimistically(async () => {
      const stored = await readRecord(store, key, tables.factors);
      if (!stored || !hasFactor(stored.record) || !(await this.isThere(folded, order))) return true;
      const value = tables.factors.encode({ ...noFactors, resetTime: now() });
      const checks = [{ key, revision: stored.revision }];
      const writes = [{ type: 'put' as const, key, value, erase: true }];
      return applied(await store.commit({ reserve: true, checks, writes }));
    });
  }

  private async markSessions(folded: string, accountId: string): Promise<void> {
    const account = await readRecord(this.context.store, tables.account.key(folded), tables.account);
    if (account?.record.id !== accountId) return;
    const { silenced, role } = account.record;
    await this.sessions.mark(accountId, { silenced, guest: role === 'guest' });
  }

  private async release(folded: string, order: Order): Promise<void> {
    await this.rewrite(folded, order, (account) => (account.state === 'reserved' ? undefined : account));
  }

  /**
   * Changes the account record that the order concerns. `next` returns the new record; undefined deletes it.
   */
  private async rewrite(
    folded: string,
    order: Order,
    next: (account: AccountRecord) => AccountRecord | undefined,
  ): Promise<void> {
    const { store } = this.context;
    const key = tables.account.key(folded);
    await optimistically(async () => {
      const account = await readRecord(store, key, tables.account);
      if (account?.record.id !== order.record.accountId || account.record.state === 'deleting') return true;
      const record = next(account.record);
      const value = record && encodeAccount(record);
      if (value && Buffer.compare(value, encodeAccount(account.record)) === 0) return true;
      if (!(await this.isThere(folded, order))) return true;
      const write = value
        ? { type: 'put' as const, key, value, erase: order.record.passwordHash !== '' }
        : { type: 'delete' as const, key };
      const checks = [{ key, revision: account.revision }];
      return applied(await store.commit({ reserve: true, checks, writes: [write] }));
    });
  }

  private async isThere(folded: string, { revision }: Order): Promise<boolean> {
    const order = await readRecord(this.context.store, adminTables.order.key(folded), adminTables.order);
    return order?.revision === revision;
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
