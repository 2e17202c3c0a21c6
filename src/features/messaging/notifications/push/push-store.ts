import { createHash } from 'node:crypto';
import type { ChatContext } from '../../../../chat/context/chat-context.js';
import type { Caller } from '../../../../chat/context/types.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { read, readRow } from '../../../../chat/store-access/read-rows.js';
import { transact } from '../../../../chat/store-access/transaction.js';
import type { Store } from '../../../../storage/kv/store.js';
import type { PushKeyPair, PushServices, PushSubscription } from './push-service.js';
import { pushTables, type Device } from './push-tables.js';
import { pushReasons } from './reasons.js';

export type PushState = {
  /** With which browsers subscribe. Undefined if the server sends no notifications to devices. */
  readonly publicKey: Uint8Array | undefined;
  readonly subscription: PushSubscription | undefined;
};

/**
 * Stores where devices receive notifications. A subscription is only valid while its session is (push-sender.ts), and
 * while no other session uses the same endpoint: otherwise the next user of a browser would see the notifications of
 * the last one.
 */
export class PushStore {
  constructor(
    private readonly context: ChatContext,
    /** Undefined: no notifications are sent. */
    private readonly services: Pick<PushServices, 'accepts' | 'newKeyPair' | 'isValid'> | undefined,
  ) {}

  async state({ accountId, sessionId }: Caller): Promise<PushState> {
    if (!this.services) return { publicKey: undefined, subscription: undefined };
    const { publicKey } = await this.keys();
    const stored = await readRow(this.context.store, pushTables.subscription.at(accountId, sessionId));
    return { publicKey, subscription: stored?.record };
  }

  /**
   * The keys of all nodes. The first call makes them. They are not cached, because push services refuse a key that was
   * replaced. Throws PUSH_OFF.
   */
  async keys(): Promise<PushKeyPair> {
    const { services } = this;
    if (!services) throw new ChatError(pushReasons.PUSH_OFF);
    const { store } = this.context;
    return transact(store, async (tx) => {
      const stored = await tx.readRow(pushTables.keys.at());
      if (stored) return stored.record;
      const made = services.newKeyPair();
      tx.put(pushTables.keys.at(), made);
      return made;
    });
  }

  /** Throws PUSH_OFF, PUSH_ENDPOINT_INVALID or PUSH_KEYS_INVALID. */
  async subscribe(caller: Caller, subscription: PushSubscription): Promise<void> {
    const { services } = this;
    if (!services) throw new ChatError(pushReasons.PUSH_OFF);
    const { endpoint, key, secret, withText } = subscription;
    if (!services.accepts(endpoint)) throw new ChatError(pushReasons.PUSH_ENDPOINT_INVALID);
    if (!services.isValid(subscription)) throw new ChatError(pushReasons.PUSH_KEYS_INVALID);
    const { store, now } = this.context;
    const { accountId, sessionId } = caller;
    const own = pushTables.subscription.at(accountId, sessionId);
    await transact(store, async (tx) => {
      const [before, user] = await tx.read([own, placeOf(endpoint)]);
      const createTime = before?.record.createTime ?? now();
      tx.put(own, { endpoint, key, secret, withText, createTime }, { erase: true });
      tx.put(placeOf(endpoint), { accountId, sessionId });
      if (before && before.record.endpoint !== endpoint) tx.delete(placeOf(before.record.endpoint));
      const other = user?.record;
      if (other && (other.accountId !== accountId || other.sessionId !== sessionId)) {
        tx.delete(pushTables.subscription.at(other.accountId, other.sessionId));
        tx.delete(pushTables.alert.range(other.accountId, other.sessionId));
      }
    });
  }

  /** Idempotent. `endpoint`: only if the subscription still has it. */
  async unsubscribe(device: Device, endpoint?: string): Promise<void> {
    await endSubscription(this.context.store, device, endpoint);
  }
}

/** Deletes the subscriptions of all sessions of an account, including those that ended while nobody sent notifications. */
export async function endSubscriptions(store: Store, accountId: string): Promise<void> {
  const [rows] = await read(store, [pushTables.subscription.range(accountId)]);
  for (const { parts } of rows) await endSubscription(store, { accountId, sessionId: parts[1] });
}

async function endSubscription(
  store: Store,
  { accountId, sessionId }: Device,
  endpoint?: string,
): Promise<void> {
  await transact(store, async (tx) => {
    // Subscribing again with the same endpoint rewrites this row too.
    const row = await tx.readRow(pushTables.subscription.at(accountId, sessionId));
    if (!row || (endpoint !== undefined && row.record.endpoint !== endpoint)) return;
    tx.delete(row);
    tx.delete(placeOf(row.record.endpoint));
    tx.delete(pushTables.alert.range(accountId, sessionId));
    tx.useReserve();
  });
}

function placeOf(endpoint: string) {
  return pushTables.endpoint.at(createHash('sha256').update(endpoint).digest('base64url'));
}
