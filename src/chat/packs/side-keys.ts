// Side rows are the sparse rows beside messages, such as reactions and the rows of threads. A number in each key, the
// anchor, names the row's pack. The part of a key after its kind is its suffix. Suffixes are Latin-1 strings, which
// compare like their bytes.
import { encodeKey } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange, ReadRequest } from '../../storage/kv/store.js';
import { latestFirst } from '../tables/latest-first.js';
import { packSize, type Axis } from './pack-keys.js';

export type SideKind = {
  readonly name: string;
  readonly axis: Axis;
  /** A member, a file or a root stands before the anchor. */
  readonly hasPrefix: boolean;
  /** The anchor is stored as `latestFirst`. */
  readonly isDescending: boolean;
  /** Lists, counts and live events read these rows, so their blocks stay in the store. */
  readonly isInline: boolean;
};

function defineKind(name: string, traits: Partial<SideKind> = {}): SideKind {
  return { name, axis: 'seq', hasPrefix: false, isDescending: false, isInline: false, ...traits };
}

/** A part of the stored format. Earlier kinds get the room for inline blocks first. */
export const sideKinds: readonly SideKind[] = [
  defineKind('ta', { axis: 'turn', isDescending: true, isInline: true }),
  defineKind('x', { hasPrefix: true, isInline: true }),
  defineKind('tf', { hasPrefix: true, isInline: true }),
  defineKind('t', { isInline: true }),
  defineKind('tr', { hasPrefix: true, isInline: true }),
  defineKind('tw', { isInline: true }),
  defineKind('e'),
  defineKind('f'),
  defineKind('r'),
  defineKind('o', { hasPrefix: true }),
  defineKind('a', { isDescending: true }),
  defineKind('b', { hasPrefix: true }),
];

/** Rows of one kind in one conversation with start <= suffix < end. */
export type SideRange = {
  readonly id: string;
  readonly kind: SideKind;
  readonly start: string;
  readonly end: string;
  /** No anchor in the range is outside of these two. */
  readonly low: number;
  readonly high: number;
  /** What stands before the anchor in all rows; undefined if it differs. */
  readonly prefix: string | undefined;
};

const numberBytes = 8;
const kindsByBytes = new Map(
  sideKinds.map((kind) => [256 * kind.name.charCodeAt(0) + (kind.name.charCodeAt(1) || 0), kind]),
);

/** Where the name of the kind begins. The key is 02 'c' 00, 02, 22 or 23 bytes of id, 00, 02 kind 00, suffix. */
function nameAt(key: Key): number {
  return key[26] === 0x00 ? 28 : 29;
}

/** Undefined unless this is the key of a side row. Compares bytes, because every read and commit passes through here. */
export function sideKindOf(key: Key): SideKind | undefined {
  if (key[1] !== 0x63 || key[2] !== 0x00) return undefined;
  const at = nameAt(key);
  const kind = kindsByBytes.get(256 * (key[at] ?? 0) + (key[at + 1] ?? 0));
  return kind && key[at - 2] === 0x00 && key[at + kind.name.length] === 0x00 ? kind : undefined;
}

export function latin1(bytes: Uint8Array, from = 0, to = bytes.length): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1', from, to);
}

export function suffixOf(kind: SideKind, key: Key): string {
  return latin1(key, nameAt(key) + kind.name.length + 1);
}

export function sideKey(id: string, kind: Pick<SideKind, 'name'>, suffix: string): Key {
  return Buffer.from(`\x02c\0\x02${id}\0\x02${kind.name}\0${suffix}`, 'latin1');
}

export function keyRangeOf({
  id,
  kind,
  start,
  end,
}: Pick<SideRange, 'id' | 'kind' | 'start' | 'end'>): KeyRange {
  return { start: sideKey(id, kind, start), end: sideKey(id, kind, end) };
}

/** A number as a part of a suffix. */
export function numberPart(number: number): string {
  return latin1(encodeKey([number]));
}

/** What stands before the anchor; undefined if the suffix ends sooner. */
export function prefixOf(kind: SideKind, suffix: string): string | undefined {
  if (!kind.hasPrefix) return '';
  const length = suffix.startsWith('\x02') ? suffix.indexOf('\0') + 1 : numberBytes;
  return length > 0 && length <= suffix.length ? suffix.slice(0, length) : undefined;
}

/** The number at an offset. A bound before or after all numbers gives the lowest or the highest. */
function numberAt(suffix: string, at: number): number {
  const tag = suffix.charCodeAt(at) || 0;
  if (tag !== 0x01) return tag === 0x00 ? 0 : Number.MAX_SAFE_INTEGER;
  let number = 0;
  for (let i = at + 1; i < at + numberBytes; i += 1) number = number * 256 + (suffix.charCodeAt(i) || 0);
  return number;
}

export function anchorOf(kind: SideKind, suffix: string): number {
  const number = numberAt(suffix, prefixOf(kind, suffix)?.length ?? 0);
  return kind.isDescending ? latestFirst(number) : number;
}

export function packOfAnchor(anchor: number): number {
  return Math.max(0, Math.floor((anchor - 1) / packSize));
}

/** Without `end`: one row. */
export function sideRange(id: string, kind: SideKind, start: string, end = `${start}\0`): SideRange {
  const prefix = prefixOf(kind, start);
  if (prefix === undefined || !end.startsWith(prefix))
    return { id, kind, start, end, low: 0, high: Number.MAX_SAFE_INTEGER, prefix: undefined };
  const first = numberAt(start, prefix.length);
  const last = numberAt(end, prefix.length) - Number(end.length === prefix.length + numberBytes);
  const [low, high] = kind.isDescending ? [latestFirst(last), latestFirst(first)] : [first, last];
  return { id, kind, start, end, low, high, prefix };
}

/** The side rows that a key or a range names; undefined unless it stays within one kind. */
export function sideRangeOf(request: ReadRequest): SideRange | undefined {
  const key = 'key' in request ? request.key : request.start;
  const kind = sideKindOf(key);
  if (!kind) return undefined;
  const [text, at] = [latin1(key), nameAt(key)];
  const [id, length] = [text.slice(4, at - 2), at + kind.name.length + 1];
  if ('key' in request) return sideRange(id, kind, text.slice(length));
  const end = latin1(request.end);
  if (end <= text || !end.startsWith(text.slice(0, length))) return undefined;
  return sideRange(id, kind, text.slice(length), end.slice(length));
}
