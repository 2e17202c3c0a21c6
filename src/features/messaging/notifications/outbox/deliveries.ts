import { createHash } from 'node:crypto';
import { lruCache } from '../../../../chat/concurrency/lru-cache.js';
import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { readIntactRows, readRows } from '../../../../chat/store-access/read-rows.js';
import { deleteRows, transact } from '../../../../chat/store-access/transaction.js';
import { day } from '../../../../platform/time/durations.js';
import { limits } from '../../../../storage/kv/limits.js';
import { outboxTables, type DeliveryRecord } from './tables.js';

const { delivery } = outboxTables;

/** `dueTime`: of the next attempt, by the monotonic clock; Infinity: the delivery has ended. */
export type Delivery = DeliveryRecord & { readonly dueTime: number };

/** 32 characters that are the same on every node. */
export function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 32);
}

/**
 * The state of each delivery. It is stored in the background, so that another node continues without repeating a
 * delivery that has ended. A notification that ends at its first attempt needs no rows.
 */
export class Deliveries {
  /** Also has ended notifications, because their causes can be read once more before they are gone. */
  private readonly known = lruCache<string, Delivery>(100_000);
  /** By the hash of the notification, and then of the destination. */
  private readonly unstored = new Map<string, Map<string, DeliveryRecord>>();
  /** The hashes of the notifications that may have rows, and of those among them that have ended. */
  private readonly stored = lruCache<string, number>(10_000);
  private readonly ended = new Set<string>();

  constructor(private readonly context: ChatContext) {}

  get needsFlush(): boolean {
    return this.unstored.size > 0 || this.ended.size > 0;
  }

  /** Takes over the rows that another node has stored. Its failures may have been its own, so they are due at once. */
  async load(id: string): Promise<void> {
    for (const { parts, record } of await readIntactRows(this.context.store, delivery.range(hashOf(id)))) {
      this.stored.set(parts[0], 1);
      const own = this.known.get(parts.join());
      if (own && (own.result === 'accepted' || own.time >= record.time)) continue;
      const isOpen = record.result === 'failed' || record.reference !== '';
      this.known.set(parts.join(), { ...record, dueTime: isOpen ? -Infinity : Infinity });
    }
  }

  get(id: string, destination: string): Delivery | undefined {
    return this.known.get([id, destination].map(hashOf).join());
  }

  set(id: string, destination: string, { dueTime, ...record }: Delivery): void {
    const [notification, name] = [hashOf(id), hashOf(destination)];
    this.known.set([notification, name].join(), { ...record, dueTime });
    const records = this.unstored.get(notification) ?? new Map<string, DeliveryRecord>();
    this.unstored.set(notification, records.set(name, record));
  }

  /** Call it once the notification's cause is gone. */
  end(id: string): void {
    const notification = hashOf(id);
    this.unstored.delete(notification);
    if (this.stored.delete(notification)) this.ended.add(notification);
  }

  /** One call at a time. A failure isn't made up for: a missing row can only cause a duplicate, and `sweep` deletes old ones. */
  async flush(): Promise<void> {
    const { store } = this.context;
    const ended = [...this.ended];
    this.ended.clear();
    const rows = [...this.unstored].flatMap(([notification, records]) => {
      this.stored.set(notification, 1);
      return [...records].map(([name, record]) => ({ place: delivery.at(notification, name), record }));
    });
    this.unstored.clear();
    await deleteRows(
      store,
      ended.map((notification) => delivery.range(notification)),
    );
    for (let at = 0; at < rows.length; at += limits.commitOperations)
      await transact(store, (tx) => {
        for (const { place, record } of rows.slice(at, at + limits.commitOperations)) tx.put(place, record);
        tx.useReserve();
      });
  }

  /** Deletes the rows whose cause has ended while no node was sending. */
  async sweep(): Promise<void> {
    const { store, now } = this.context;
    const rows = await readRows(store, delivery.startingWith());
    await deleteRows(
      store,
      rows.filter(({ record }) => Math.abs(now() - record.time) > day),
    );
  }
}
