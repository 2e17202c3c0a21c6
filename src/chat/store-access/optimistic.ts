import type { CommitResult, Entry, Key, Store } from '../../storage/kv/store.js';
import { ChatError } from '../errors/chat-error.js';
import type { RecordType } from '../tables/record.js';

const attempts = 100;

/** A stored record with its revision, for the checks of a commit. */
export type Stored<T> = { readonly record: T; readonly revision: number };

export async function readRecord<T>(
  store: Pick<Store, 'read'>,
  key: Key,
  type: RecordType<T>,
): Promise<Stored<T> | undefined> {
  const [entries] = (await store.read([{ key }])).results;
  return storedRecord(entries?.[0], type);
}

export function storedRecord<T>(entry: Entry | undefined, type: RecordType<T>): Stored<T> | undefined {
  return entry && { record: type.decode(entry.value), revision: entry.revision };
}

/**
 * Repeats `attempt` until its commit succeeds. An attempt reads its data again and returns undefined if a
 * check has failed. Throws CONTENDED after 100 attempts.
 */
export async function optimistically<T>(attempt: () => Promise<T | undefined>): Promise<T> {
  for (let i = 0; i < attempts; i += 1) {
    const outcome = await attempt();
    if (outcome !== undefined) return outcome;
  }
  throw new ChatError('CONTENDED');
}

/** Converts the result of a commit to the result of an attempt: true, or undefined if a check has failed. */
export function applied(result: CommitResult): true | undefined {
  return result.ok ? true : undefined;
}
