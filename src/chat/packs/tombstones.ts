import { pack, unpack } from 'msgpackr';
import type { Entry } from '../../storage/kv/store.js';
import { packTables } from './pack-tables.js';
import { keyRangeOf, sideRangeOf, type SideRange } from './side-keys.js';

/** The value of a deleted side row that a pack may still have. MessagePack never uses this byte, so no record equals it. */
export const tombstone: Uint8Array = Uint8Array.of(0xc1);

export function isTombstone(value: Uint8Array): boolean {
  return value.length === 1 && value[0] === tombstone[0];
}

/** The value of a range tombstone. It hides the packed rows in these ranges, but no row of the store. */
export function encodeRanges(ranges: readonly SideRange[]): Uint8Array {
  const bounds = ranges.map(keyRangeOf).map(({ start, end }) => [start, end]);
  return packTables.rangeTombstone.encode({ ranges: pack(bounds) });
}

export function decodeRanges(rows: readonly Entry[]): SideRange[] {
  return rows
    .flatMap(
      ({ value }) => unpack(packTables.rangeTombstone.decode(value).ranges) as [Uint8Array, Uint8Array][],
    )
    .flatMap(([start, end]) => sideRangeOf({ start, end }) ?? []);
}

/** `ranges`: of the row's kind. */
export function isCovered(ranges: readonly SideRange[], suffix: string): boolean {
  return ranges.some(({ start, end }) => suffix >= start && suffix < end);
}
