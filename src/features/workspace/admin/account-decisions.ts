import { isBot } from '../../../model/bots.js';
import { systemAccountId } from '../../../chat/context/system-ids.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { foldUsername, validateAnyName, validateUsername } from '../../../chat/people/username.js';
import { tables } from '../../../chat/tables/tables.js';
import type { Admission } from '../../../chat/tables/service-tables.js';
import type { RowRefs, ServiceStore } from '../../../chat/service/service-store.js';
import type { ServiceTransaction } from '../../../chat/service/service-transaction.js';
import type { Actor } from '../../../chat/service/staff.js';
import type { Results } from '../../../chat/store-access/read-rows.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import { orderFor, type AccountOrders } from './account-orders.js';
import { adminTables, type OrderRecord } from './tables.js';

type PlaceOptions<Reads> = {
  readonly reads?: Reads;
  readonly adds?: boolean;
  /** Whether a person begins to use the account, which then joins the default groups. Default: see `isArrival`. */
  readonly arrives?: boolean;
};

/**
 * Records decisions of administrators about accounts, and has them carried out. Each username has at most one
 * open decision.
 */
export class AccountDecisions {
  constructor(
    private readonly service: ServiceStore,
    private readonly orders: AccountOrders,
  ) {}

  /**
   * Records a decision about an existing account. `apply` returns the changes to the account; undefined if
   * there are none besides those it has written itself. Throws ADMINISTRATORS_ONLY, SERVICE_OWNERS_ONLY or
   * ACCOUNT_NOT_FOUND.
   */
  async about(
    actor: Actor,
    username: string,
    apply: (tx: ServiceTransaction, account: AccountRecord) => Partial<OrderRecord> | undefined,
  ): Promise<void> {
    await this.place(username, {}, (tx, account) => {
      tx.staff.requireAdministrator(actor);
      if (!account || account.state === 'reserved') throw new ChatError('ACCOUNT_NOT_FOUND');
      tx.staff.requirePower(actor, account.id);
      // An older version may have disabled or silenced it, and an admin must be able to undo that.
      if (account.id === systemAccountId && account.state === 'active' && !account.silenced)
        throw new ChatError('SYSTEM_ACCOUNT_MANAGED');
      const order = apply(tx, account);
      return order && orderFor(account, order);
    });
  }

  /**
   * Stores an order for a username and carries it out. Completes an earlier order first. `reads`: further
   * rows that `apply` needs. `adds`: the order creates an account, which a full store refuses. Throws
   * USERNAME_TAKEN if somebody else took the name of a new account first.
   */
  async place<const Reads extends RowRefs = []>(
    username: string,
    { reads, adds = false, arrives }: PlaceOptions<Reads>,
    apply: (
      tx: ServiceTransaction,
      account: AccountRecord | undefined,
      rows: Results<Reads>,
    ) => OrderRecord | undefined,
  ): Promise<void> {
    if (adds) validateUsername(username);
    else validateAnyName(username);
    const folded = foldUsername(username);
    const place = adminTables.order.at(folded);
    for (let placed = false; !placed;) {
      placed = await this.service.change({
        reads: [place, tables.account.at(folded), adminTables.setup.at(), ...(reads ?? [])],
        adds,
        apply: (tx, [earlier, holder, setup, ...rows]) => {
          if (earlier) return false;
          const account = holder?.record;
          let order = apply(tx, account, rows as Results<Reads>);
          if (order && (arrives ?? isArrival(order, account)))
            order = withDefaultGroups(order, account, setup?.record.defaultGroups);
          if (order) tx.put(place, order);
          return true;
        },
      });
      await this.orders.finish(folded, { isOwn: placed });
    }
  }
}

/** A new account, the first password of one that was prepared or imported, or a guest who becomes a member. */
function isArrival({ kind, passwordHash, role }: OrderRecord, account: AccountRecord | undefined): boolean {
  if (kind !== 'change') return kind === 'create';
  return (
    (account?.passwordHash === '' && passwordHash !== '') || (account?.role === 'guest' && role === 'member')
  );
}

function withDefaultGroups(
  order: OrderRecord,
  account: AccountRecord | undefined,
  defaults: readonly Admission[] = [],
): OrderRecord {
  if (defaults.length === 0 || (order.role || account?.role) === 'guest' || isBot(order.username))
    return order;
  return { ...order, groups: [...defaults, ...(order.groups ?? [])] };
}
