import { isBot } from '../../model/bots.js';
import type { Key } from '../../storage/kv/store.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { foldUsername, validateAnyName, validateUsername } from '../../chat/people/username.js';
import type { AccountRecord } from '../../chat/tables/tables.js';
import { tables } from '../../chat/tables/tables.js';
import type { OrderRecord } from '../../chat/tables/service-tables.js';
import { serviceTables } from '../../chat/tables/service-tables.js';
import type { ServiceCommitBuilder, ServiceStore } from '../../chat/service/service-store.js';
import type { Actor } from '../../chat/service/staff.js';
import { orderFor, orderKey } from './account-orders.js';
import type { AccountOrders } from './account-orders.js';

type PlaceOptions = {
  readonly reads?: readonly Key[];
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
    apply: (draft: ServiceCommitBuilder, account: AccountRecord) => Partial<OrderRecord> | undefined,
  ): Promise<void> {
    await this.place(username, {}, (draft, account) => {
      draft.staff.requireAdministrator(actor);
      if (!account || account.state === 'reserved') throw new ChatError('ACCOUNT_NOT_FOUND');
      draft.staff.requirePower(actor, account.id);
      const order = apply(draft, account);
      return order && orderFor(account, order);
    });
  }

  /**
   * Stores an order for a username and carries it out. Completes an earlier order first. `reads`: further
   * keys that `apply` needs. `adds`: the order creates an account, which a full store refuses. Throws
   * USERNAME_TAKEN if somebody else took the name of a new account first.
   */
  async place(
    username: string,
    { reads = [], adds = false, arrives }: PlaceOptions,
    apply: (draft: ServiceCommitBuilder, account: AccountRecord | undefined) => OrderRecord | undefined,
  ): Promise<void> {
    if (adds) validateUsername(username);
    else validateAnyName(username);
    const folded = foldUsername(username);
    const [key, accountKey] = [orderKey(username), tables.account.key(folded)];
    for (let placed = false; !placed;) {
      placed = await this.service.change({
        reads: [key, accountKey, tables.setup.key(), ...reads],
        adds,
        apply: (draft) => {
          if (draft.read(key, serviceTables.order)) return false;
          const account = draft.read(accountKey, tables.account);
          let order = apply(draft, account);
          if (order && (arrives ?? isArrival(order, account)))
            order = withDefaultGroups(draft, order, account);
          if (order) draft.put(key, serviceTables.order.encode(order));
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
  draft: ServiceCommitBuilder,
  order: OrderRecord,
  account: AccountRecord | undefined,
): OrderRecord {
  const defaults = draft.read(tables.setup.key(), serviceTables.setup)?.defaultGroups ?? [];
  if (defaults.length === 0 || (order.role || account?.role) === 'guest' || isBot(order.username))
    return order;
  return { ...order, groups: [...defaults, ...(order.groups ?? [])] };
}
