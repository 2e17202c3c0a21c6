// LMDB has no checksums, so the store keeps one for all its entries: the sum of their hashes, modulo 2^32. A commit
// subtracts the hashes of the entries that it removes or replaces, and adds those of the new ones.
import { hasChecksum } from '../kv/value-checksum.js';

/** The checksum of the entries as they were at `revision`. */
export type Checksum = { readonly revision: number; readonly sum: number };

const checksumBytes = 12;
/** Each stored value begins with its revision. */
export const revisionBytes = 8;

/** Continues a hash over start <= position < end. Each step is reversible, so a single changed bit always shows. */
export function hashBytes(seed: number, view: DataView, start: number, end: number): number {
  let hash = mix(seed, end - start);
  let at = start;
  for (; at + 4 <= end; at += 4) hash = mix(hash, view.getInt32(at, true));
  for (; at < end; at += 1) hash = mix(hash, view.getUint8(at));
  return hash;
}

/** 0 for an entry that does not exist. */
export function hashEntry(key: Uint8Array, value: Uint8Array | undefined): number {
  if (!value) return 0;
  const length = summedBytes(value.subarray(revisionBytes));
  return hashBytes(hashBytes(0, briefViewOf(key), 0, key.length), briefViewOf(value), 0, length);
}

/** The sum leaves out a value that has its own checksum, so damage there costs only that row. `value`: after its revision. */
export function summedBytes(value: Uint8Array): number {
  return revisionBytes + (hasChecksum(value) ? 0 : value.length);
}

const scratch = new Uint8Array(2_048);
const scratchView = viewOf(scratch);

/** Valid until the next call. Copying a small entry is quicker than creating a view of it. */
function briefViewOf(bytes: Uint8Array): DataView {
  if (bytes.length > scratch.length) return viewOf(bytes);
  scratch.set(bytes);
  return scratchView;
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** The extra byte makes 0.5.0 skip the checksum, so that it refuses the data as too new instead of as damaged. */
export function encodeChecksum({ revision, sum }: Checksum, hasValueChecksums: boolean): Buffer {
  const bytes = Buffer.alloc(checksumBytes + Number(hasValueChecksums));
  bytes.writeBigUInt64BE(BigInt(revision));
  bytes.writeInt32BE(sum, 8);
  return bytes;
}

export function decodeChecksum(bytes: Buffer | undefined): Checksum | undefined {
  if (bytes?.length !== checksumBytes && bytes?.length !== checksumBytes + 1) return undefined;
  return { revision: Number(bytes.readBigUInt64BE()), sum: bytes.readInt32BE(8) };
}

function mix(hash: number, word: number): number {
  const product = Math.imul(hash ^ word, 0x9e3779b1);
  return product ^ (product >>> 15);
}
