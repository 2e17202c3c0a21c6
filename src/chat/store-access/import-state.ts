import type { Entry, Store } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import { ChatError, type FeatureReason } from '../errors/chat-error.js';
import { tables } from '../tables/tables.js';
import { readRow } from './read-rows.js';

/** Whether an import or a restore into this store has begun and not ended. The data is incomplete then. */
export async function importUnfinished(store: Pick<Store, 'read'>): Promise<boolean> {
  return (await readMarker(store))?.record.state === 'unfinished';
}

/** Like `importUnfinished`, for a marker that was read in one snapshot with other data. */
export function saysUnfinished(marker: Entry | undefined): boolean {
  return marker !== undefined && tables.importMarker.decode(marker.value).state === 'unfinished';
}

/**
 * Throws IMPORT_UNFINISHED. Call this before creating an account or a session, so that nobody uses incomplete
 * data. Returns the marker's revision for `importedSince`; null: there was never an import.
 */
export async function requireWhole(store: Store): Promise<number | null> {
  const marker = await readMarker(store);
  if (marker?.record.state === 'unfinished') throw unfinished();
  return marker?.revision ?? null;
}

/** Whether an import has begun since `requireWhole` returned `revision`. */
export async function importedSince(store: Store, revision: number | null): Promise<boolean> {
  return ((await readMarker(store))?.revision ?? null) !== revision;
}

/**
 * Throws IMPORT_UNFINISHED. `marker`: read in one snapshot with a session. During a restore, a session can't
 * be trusted: one that was ended could come back, and a missing one may not be restored yet.
 */
export function requireFinished(marker: Entry | undefined): void {
  if (saysUnfinished(marker)) throw unfinished();
}

/** Senders retry after this reason, and clients stay signed in. */
export function missingData(): ChatError {
  const sentence =
    'This server has no accounts. Its data may be missing, or not yet restored. Try again later.';
  return new ChatError({ name: 'STORE_UNAVAILABLE', code: 'UNAVAILABLE', sentence });
}

/** The error for an unknown token. A service that has never had an account has revoked nothing. */
export function unknownToken(
  { mayLackData }: Pick<ChatContext, 'mayLackData'>,
  reason: 'SESSION_ENDED' | FeatureReason,
): ChatError {
  return mayLackData?.() ? missingData() : new ChatError(reason);
}

export function unfinished(): ChatError {
  return new ChatError('IMPORT_UNFINISHED', { retryDelay: 5_000 });
}

async function readMarker(store: Pick<Store, 'read'>) {
  return readRow(store, tables.importMarker.at());
}
