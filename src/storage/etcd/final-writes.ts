import { asBuffer } from '../../platform/as-buffer.js';
import { isWithin } from '../kv/key-codec.js';
import type { Key, KeyRange, Write } from '../kv/store.js';

/** The combined effect of a commit's writes. Each key is in only one of the three lists. */
export type FinalWrites = {
  readonly puts: readonly { readonly key: Key; readonly value: Uint8Array }[];
  readonly deletes: readonly Key[];
  readonly deleteRanges: readonly KeyRange[];
};

/**
 * Combines writes that are meant to be applied in order. An etcd transaction has no order: it refuses two
 * puts of the same key, and a put within a deleted range. So only the last put of a key remains, and deleted
 * ranges are split around keys that are put after them.
 */
export function finalWrites(writes: readonly Write[]): FinalWrites {
  const puts = new Map<string, { readonly key: Key; readonly value: Uint8Array }>();
  const deletes = new Map<string, Key>();
  const ranges: KeyRange[] = [];
  for (const write of writes) {
    if (write.type === 'deleteRange') {
      if (Buffer.compare(write.start, write.end) >= 0) continue;
      ranges.push(write);
      for (const [name, { key }] of puts) if (isWithin(key, write)) puts.delete(name);
      continue;
    }
    const name = nameOf(write.key);
    if (write.type === 'put') {
      puts.set(name, write);
      deletes.delete(name);
    } else {
      puts.delete(name);
      deletes.set(name, write.key);
    }
  }
  const deleteRanges = ranges.length === 0 ? [] : without(united(ranges), [...puts.values()]);
  return {
    puts: [...puts.values()],
    deletes: [...deletes.values()].filter((key) => !ranges.some((range) => isWithin(key, range))),
    deleteRanges,
  };
}

/** Converts a key to a string that can serve as a key of a Map. */
export function nameOf(key: Key): string {
  return asBuffer(key).toString('latin1');
}

function united(ranges: readonly KeyRange[]): KeyRange[] {
  const sorted = [...ranges].sort((a, b) => Buffer.compare(a.start, b.start));
  const result: KeyRange[] = [];
  for (const range of sorted) {
    const last = result.at(-1);
    if (!last || Buffer.compare(last.end, range.start) < 0) result.push(range);
    else if (Buffer.compare(last.end, range.end) < 0)
      result[result.length - 1] = { start: last.start, end: range.end };
  }
  return result;
}

/** Splits ranges that don't overlap, so that they leave out some keys. */
function without(ranges: readonly KeyRange[], holes: readonly { readonly key: Key }[]): KeyRange[] {
  const keys = holes.map(({ key }) => key).sort((a, b) => Buffer.compare(a, b));
  return ranges.flatMap((range) => {
    const pieces: KeyRange[] = [];
    let { start } = range;
    for (const key of keys) {
      if (!isWithin(key, range)) continue;
      if (Buffer.compare(start, key) < 0) pieces.push({ start, end: key });
      // The next possible key.
      start = Buffer.concat([key, Buffer.of(0)]);
    }
    if (Buffer.compare(start, range.end) < 0) pieces.push({ start, end: range.end });
    return pieces;
  });
}
