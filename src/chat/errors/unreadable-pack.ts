import { isBadData } from '../../storage/kv/damaged-value.js';
import { StoreError } from '../../storage/kv/store-error.js';

/** No copy of a pack's file can be read now. */
export class UnreadablePack extends StoreError {}

/** The pack is in the bucket. So another node can do no better, and this one still serves everything else. */
export class BucketFailure extends UnreadablePack {
  constructor(cause: unknown) {
    super('UNAVAILABLE', 'packed messages cannot be read from the bucket', { cause });
  }
}

/** Whether the error comes from the data of one conversation, so that work on the others can go on. */
export function isOfOneConversation(error: unknown): boolean {
  return error instanceof UnreadablePack || isBadData(error);
}

/** Undefined if the read needs a pack that cannot be read now. */
export async function unlessUnreadable<T>(reading: Promise<T>): Promise<T | undefined> {
  try {
    return await reading;
  } catch (error) {
    if (error instanceof UnreadablePack) return undefined;
    throw error;
  }
}

/** One result for each item, from one read if possible. Undefined for the items that need an unreadable pack. */
export async function eachUnlessUnreadable<I, T>(
  items: readonly I[],
  read: (items: readonly I[]) => Promise<readonly T[]>,
): Promise<readonly (T | undefined)[]> {
  const all = await unlessUnreadable(read(items));
  if (all) return all;
  if (items.length === 1) return [undefined];
  return Promise.all(items.map(async (item) => (await unlessUnreadable(read([item])))?.[0]));
}
