import { encodeKey } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange, ReadOptions, Store } from '../../storage/kv/store.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import { partitions } from '../tables/partitions.js';
import { requestsOf, resultsOf, type Query, type Results } from './read-rows.js';

const letters = Array.from('-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz');
const prefixes = [...letters, ...letters.map((letter) => `g${letter}`)]
  .sort()
  .map((prefix) => partitions.conversation.of(prefix).start);
/** Number of ranges per read. */
const together = 8;

/**
 * Splits a range of conversations, in order: at each first letter of an id, and at the second letter of a group's. etcd walks
 * through all keys of a range to return the first one, and applies no write meanwhile.
 */
export function smallRanges(within: KeyRange): KeyRange[] {
  if (Buffer.compare(within.start, within.end) >= 0) return [];
  const inside = prefixes.filter(
    (key) => Buffer.compare(within.start, key) < 0 && Buffer.compare(key, within.end) < 0,
  );
  const bounds: Key[] = [within.start, ...inside, within.end];
  return bounds.slice(1).map((end, i) => ({ start: bounds[i] ?? end, end }));
}

/** All groups, and the few direct conversations whose ids also begin with 'g'. */
export function groupRange(): KeyRange {
  const { letter } = partitions.conversation;
  return { start: encodeKey([letter, 'g']), end: encodeKey([letter, 'h']) };
}

/** The ids of the conversations that have any row in `within`, in no order. */
export async function* conversationIds(
  store: Pick<Store, 'read'>,
  within: KeyRange = partitions.conversation.all(),
  options?: ReadOptions,
): AsyncGenerator<string, undefined> {
  const left = smallRanges(within).map((range) => ({ ...range, limit: 1 }));
  while (left.length > 0) {
    const ranges = left.splice(-together);
    const { results } = await store.read(ranges, options);
    for (const [i, range] of ranges.entries()) {
      const entry = results[i]?.[0];
      const id = entry && partitions.conversation.idOf(entry.key);
      if (id === undefined) continue;
      left.push({ ...range, start: partitions.conversation.of(id).end });
      yield id;
    }
    await yieldToEventLoop();
  }
}

/** The lowest id in one of the `smallRanges`, and the results of `queries` from the same read. */
export async function firstConversation<const Queries extends readonly Query[]>(
  store: Pick<Store, 'read'>,
  range: KeyRange,
  queries: Queries,
): Promise<{ readonly id: string | undefined; readonly rows: Results<Queries> }> {
  const { results } = await store.read([{ ...range, limit: 1 }, ...requestsOf(queries)]);
  const [[entry] = [], ...rest] = results;
  return { id: entry && partitions.conversation.idOf(entry.key), rows: resultsOf(queries, rest) };
}
