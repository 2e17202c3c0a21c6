import { encodeKey } from '../../storage/kv/key-codec.js';
import type { Key, ReadRequest } from '../../storage/kv/store.js';
import { senderBlock } from '../tables/sender-blocks.js';

/** Pack n has the messages from n * packSize + 1 on. A part of the stored format. */
export const packSize = 2_048;

/** What the anchor of a side row counts: messages, or the turns of threads. Each axis has its own packs. */
export type Axis = 'seq' | 'turn';

/** Rows of a conversation that are numbered without gaps, and go into packs. A part of the stored format. */
export type Series = {
  /** The part of their keys before the number. */
  readonly kind: string;
  /** Number of the first row. */
  readonly first: number;
  readonly perPack: number;
  /** Number of rows that are compressed together. */
  readonly perBlock: number;
  /** Index of its first block in a pack. */
  readonly firstBlock: number;
};

export const senderSeries: Series = {
  kind: 's',
  first: 0,
  perPack: packSize / senderBlock,
  perBlock: packSize / senderBlock,
  firstBlock: 0,
};
export const messageSeries: Series = { kind: 'm', first: 1, perPack: packSize, perBlock: 256, firstBlock: 1 };

export function rowKey(conversationId: string, { kind }: Series, number: number): Key {
  return encodeKey(['c', conversationId, kind, number]);
}

/** Number of the pack that has a row, or will have it. */
export function packOf({ first, perPack }: Series, number: number): number {
  return Math.floor((number - first) / perPack);
}

/** Number of the first row of a pack. */
export function firstIn({ first, perPack }: Series, pack: number): number {
  return pack * perPack + first;
}

/** Index of the block that has a row, within its pack. */
export function blockOf({ first, perPack, perBlock, firstBlock }: Series, number: number): number {
  return firstBlock + Math.floor(((number - first) % perPack) / perBlock);
}

/** Number of the blocks of all series in a pack whose last message is `last`. Blocks of side rows follow them. */
export function seriesBlocks(last: number): number {
  return blockOf(messageSeries, last) + 1;
}

/** The number after the last row of a series that packs have, if `last` is their last message. */
export function endOf(series: Series, last: number): number {
  return series === messageSeries ? last + 1 : Math.floor(last / senderBlock);
}

/** Rows of one series with from <= number < to. */
export type Rows = {
  readonly id: string;
  readonly series: Series;
  readonly from: number;
  readonly to: number;
};

/** Length of 02, a kind of one letter, 00; and of a number. */
const [kindBytes, numberBytes] = [3, 8];

/** Where the kind begins, if the key is one of a series. Compares bytes, because every read passes through here. */
function kindAt(key: Key): number | undefined {
  // The key is 02 'c' 00, 02, 22 or 23 bytes of id, 00, 02 kind 00, …
  if (key[1] !== 0x63 || key[2] !== 0x00) return undefined;
  const at = key[26] === 0x00 ? 27 : 28;
  const isSeries = key[at + 1] === 0x6d || key[at + 1] === 0x73;
  return isSeries && key[at - 1] === 0x00 && key[at] === 0x02 && key[at + 2] === 0x00 ? at : undefined;
}

/** The lowest number whose key is not below this one. `at`: where the number begins. */
function boundOf(key: Key, at: number): number {
  if (key[at] !== 0x01) return (key[at] ?? 0) === 0x00 ? 0 : Infinity;
  let number = 0;
  for (let i = at + 1; i < at + numberBytes; i += 1) number = number * 256 + (key[i] ?? 0);
  return key.length > at + numberBytes ? number + 1 : number;
}

/** The number in the key of a row of a series. */
export function numberOf(key: Key): number {
  return boundOf(key, key.length - numberBytes);
}

/** The rows that a request asks for; undefined unless it stays within one series. */
export function rowsOf(request: ReadRequest): Rows | undefined {
  const start = 'key' in request ? request.key : request.start;
  const at = kindAt(start);
  if (at === undefined) return undefined;
  const series = start[at + 1] === 0x6d ? messageSeries : senderSeries;
  const id = Buffer.from(start.buffer, start.byteOffset, start.length).toString('latin1', 4, at - 1);
  const rest = at + kindBytes;
  const from = boundOf(start, rest);
  if ('key' in request)
    return start.length === rest + numberBytes && from >= series.first
      ? { id, series, from, to: from + 1 }
      : undefined;
  if (Buffer.compare(start.subarray(0, rest), request.end.subarray(0, rest)) !== 0) return undefined;
  return { id, series, from: Math.max(from, series.first), to: boundOf(request.end, rest) };
}
