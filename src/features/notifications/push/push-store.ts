import { createHash } from 'node:crypto';
import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { Store, Write } from '../../../storage/kv/store.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { applied, optimistically, readRecord, storedRecord } from '../../../chat/store-access/optimistic.js';
import { requireSchema } from '../../../chat/store-access/schema.js';
import { notificationReasons } from '../reasons.js';
import { pushTables } from './push-tables.js';
import type { Device } from './push-events.js';
import type { PushKeyPair, PushServices } from './push-service.js';
import type { Push, PushState, PushSubscription } from './push.js';

/**
 * Stores where devices receive notifications. A subscription is only valid while its session is (push-sender.ts), and
 * while no other session uses the same endpoint: otherwise the next user of a browser would see the notifications of
 * the last one.
 */
export class PushStore implements Push {
  constructor(
    private readonly context: ChatContext,
    /** Undefined: no notifications are sent. */
    private readonly services: Pick<PushServices, 'accepts' | 'newKeyPair' | 'isValid'> | undefined,
  ) {}

  async state({ accountId, sessionId }: Caller): Promise<PushState> {
    if (!this.services) return { publicKey: undefined, subscription: undefined };
    const { publicKey } = await this.keys();
    const key = pushTables.subscription.key(accountId, sessionId);
    const stored = await readRecord(this.context.store, key, pushTables.subscription);
    return { publicKey, subscription: stored?.record };
  }

  /**
   * The keys of all nodes. The first call makes them. They are not cached, because push services refuse a key that was
   * replaced. Throws PUSH_OFF or UPGRADE_UNFINISHED.
   */
  async keys(): Promise<PushKeyPair> {
    const { services } = this;
    if (!services) throw new ChatError(notificationReasons.PUSH_OFF);
    const { store } = this.context;
    await requireSchema(store, 3);
    const key = pushTables.keys.key();
    return optimistically(async () => {
      const stored = await readRecord(store, key, pushTables.keys);
      if (stored) return stored.record;
      const made = services.newKeyPair();
      const value = pushTables.keys.encode(made);
      const result = await store.commit({
        checks: [{ key, revision: null }],
        writes: [{ type: 'put', key, value }],
      });
      return applied(result) && made;
    });
  }

  async subscribe(caller: Caller, subscription: PushSubscription): Promise<void> {
    const { services } = this;
    if (!services) throw new ChatError(notificationReasons.PUSH_OFF);
    const { endpoint, key, secret, withText } = subscription;
    if (!services.accepts(endpoint)) throw new ChatError(notificationReasons.PUSH_ENDPOINT_INVALID);
    if (!services.isValid(subscription)) throw new ChatError(notificationReasons.PUSH_KEYS_INVALID);
    const { store, now } = this.context;
    await requireSchema(store, 3);
    const { accountId, sessionId } = caller;
    const own = pushTables.subscription.key(accountId, sessionId);
    const place = pushTables.endpoint.key(hashOf(endpoint));
    await optimistically(async () => {
      const { results } = await store.read([{ key: own }, { key: place }]);
      const before = storedRecord(results[0]?.[0], pushTables.subscription);
      const user = storedRecord(results[1]?.[0], pushTables.endpoint);
      const moved = before && before.record.endpoint !== endpoint;
      const isOthers = user && (user.record.accountId !== accountId || user.record.sessionId !== sessionId);
      const record = { endpoint, key, secret, withText, createTime: before?.record.createTime ?? now() };
      const writes: Write[] = [
        { type: 'put', key: own, value: pushTables.subscription.encode(record), erase: true },
        { type: 'put', key: place, value: pushTables.endpoint.encode({ accountId, sessionId }) },
      ];
      if (moved)
        writes.push({ type: 'delete', key: pushTables.endpoint.key(hashOf(before.record.endpoint)) });
      if (isOthers) {
        const other = [user.record.accountId, user.record.sessionId] as const;
        writes.push({ type: 'delete', key: pushTables.subscription.key(...other) });
        writes.push({ type: 'deleteRange', ...pushTables.alert.range(...other) });
      }
      const checks = [
        { key: own, revision: before?.revision ?? null },
        { key: place, revision: user?.revision ?? null },
      ];
      return applied(await store.commit({ checks, writes }));
    });
  }

  /** `endpoint`: only if the subscription still has it. */
  async unsubscribe(device: Device, endpoint?: string): Promise<void> {
    await endSubscription(this.context.store, device, endpoint);
  }
}

/** Deletes the subscriptions of all sessions of an account, including those that ended while nobody sent notifications. */
export async function endSubscriptions(store: Store, accountId: string): Promise<void> {
  const [entries = []] = (await store.read([pushTables.subscription.range(accountId)])).results;
  for (const { key } of entries)
    await endSubscription(store, { accountId, sessionId: String(decodeKey(key)[4]) });
}

async function endSubscription(
  store: Store,
  { accountId, sessionId }: Device,
  endpoint?: string,
): Promise<void> {
  const key = pushTables.subscription.key(accountId, sessionId);
  await optimistically(async () => {
    const stored = await readRecord(store, key, pushTables.subscription);
    if (!stored || (endpoint !== undefined && stored.record.endpoint !== endpoint)) return true;
    const place = pushTables.endpoint.key(hashOf(stored.record.endpoint));
    return applied(
      await store.commit({
        reserve: true,
        // Subscribing again with the same endpoint rewrites this record too.
        checks: [{ key, revision: stored.revision }],
        writes: [
          { type: 'delete', key },
          { type: 'delete', key: place },
          { type: 'deleteRange', ...pushTables.alert.range(accountId, sessionId) },
        ],
      }),
    );
  });
}

function hashOf(endpoint: string): string {
  return createHash('sha256').update(endpoint).digest('base64url');
}
