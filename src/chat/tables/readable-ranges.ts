import { kinds } from './record.js';

/**
 * Which messages of a conversation a person may read: message numbers at which reading alternately begins and
 * ends. `[]` is nothing, `[1]` is everything, and `[3, 7, 9]` is 3 to 6 and everything from 9 on.
 */
export type Readable = readonly number[];
export const isRanges: (value: unknown) => value is Readable = kinds.listOf(kinds.number);

export const everything: Readable = [1];

/**
 * Maximum length of the list. A person who leaves and joins more often loses access to the oldest messages.
 */
const maxBounds = 200;

export function isReadable(readable: Readable, seq: number): boolean {
  let open = false;
  for (const bound of readable) {
    if (bound > seq) break;
    open = !open;
  }
  return open;
}

/** Makes everything from message `seq` on readable. */
export function openedAt(readable: Readable, seq: number): Readable {
  return union(readable, [seq]);
}

/** Makes everything from message `seq` on unreadable. */
export function closedAt(readable: Readable, seq: number): Readable {
  return intersection(readable, [1, seq]);
}

export function union(a: Readable, b: Readable): Readable {
  return combine(a, b, (inA, inB) => inA || inB);
}

export function intersection(a: Readable, b: Readable): Readable {
  return combine(a, b, (inA, inB) => inA && inB);
}

/** Number of the first readable message from `seq` on; undefined: none. */
export function readableFrom(readable: Readable, seq: number): number | undefined {
  return isReadable(readable, seq) ? seq : readable.find((bound, i) => i % 2 === 0 && bound > seq);
}

/** Number of the last readable message up to `seq`; 0: none. */
export function readableUpTo(readable: Readable, seq: number): number {
  if (isReadable(readable, seq)) return seq;
  const end = readable.findLast((bound, i) => i % 2 === 1 && bound <= seq);
  return end === undefined ? 0 : end - 1;
}

/** How many messages from `first` to `last` are not readable. */
export function closedBetween(readable: Readable, first: number, last: number): number {
  let closed = Math.max(0, last - first + 1);
  for (let i = 0; i < readable.length; i += 2) {
    const from = Math.max(readable[i] ?? 0, first);
    const to = Math.min(readable[i + 1] ?? Infinity, last + 1);
    closed -= Math.max(0, to - from);
  }
  return closed;
}

function combine(a: Readable, b: Readable, keep: (inA: boolean, inB: boolean) => boolean): Readable {
  const bounds = [...new Set([...a, ...b])].sort((x, y) => x - y);
  const combined: number[] = [];
  for (const bound of bounds) {
    const open = combined.length % 2 === 1;
    if (keep(isReadable(a, bound), isReadable(b, bound)) !== open) combined.push(bound);
  }
  const surplus = combined.length - maxBounds;
  return surplus > 0 ? combined.slice(surplus + (surplus % 2)) : combined;
}
