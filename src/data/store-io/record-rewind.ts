import { tables } from '../../chat/tables/tables.js';
import { readRewind } from '../../chat/store-access/rewind.js';
import { scheduledTables } from '../../features/messaging/scheduled-messages/tables.js';
import type { Rewind } from '../../model/rewind.js';
import type { Store } from '../../storage/kv/store.js';
import { IdempotentWriter } from './idempotent-writer.js';
import { withRetries, type Wait } from './retry.js';

/** Times are milliseconds since 1970. */
export type RewindOptions = {
  /** The time of the backup, or of a survivor's last write. */
  readonly keptUntil: number;
  readonly now: number;
  /** The record of the store that the data comes from, if that store can be read. */
  readonly previous?: Rewind | undefined;
  readonly wait: Wait;
};

/**
 * Call this after the last entry of a restore, before its marker says that it is done. Idempotent. The generation is a
 * time, because a backup knows nothing of the restores that came after it.
 */
export async function recordRewind(
  store: Store,
  { keptUntil, now, previous, wait }: RewindOptions,
): Promise<void> {
  const generation = Math.ceil(Math.max(now, keptUntil + 1, (previous?.generation ?? 0) + 1));
  await new IdempotentWriter(store, wait).create([
    { key: scheduledTables.reopening.key(), value: scheduledTables.reopening.encode({}) },
  ]);
  await copyRewind(store, { keptUntil, reopenedAt: Math.max(now, keptUntil), generation }, wait);
}

/** For a move that loses nothing: the new store continues the generation of the old one. Idempotent. */
export async function copyRewind(store: Store, rewind: Rewind | undefined, wait: Wait): Promise<void> {
  if (!rewind || (await withRetries(wait, () => readRewind(store)))) return;
  await new IdempotentWriter(store, wait).create([
    { key: tables.rewind.key(), value: tables.rewind.encode(rewind) },
  ]);
}
