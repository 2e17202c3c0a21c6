// The stored form of a value with a checksum: a marker, the value, and the CRC-32 of the key and those two
// (docs/development/design/storage.md#checksums). Only the adapters see this form.
import { crc32 } from 'node:zlib';
import { DamagedValue, type DamageListener } from './damaged-value.js';
import { compareKeys, encodeKey } from './key-codec.js';
import type { Entry, Key, ReadRequest, Snapshot } from './store.js';

/** MessagePack never uses this byte, and the first byte of every record differs from it in at least two bits. */
const marker = 0xc1;
const crcBytes = 4;
/** The CRC-32 of any bytes that end with their own CRC-32. */
const residue = 0x2144df1c;
const firstSchemaWithChecksums = 8;

/** The row of `tables.schema`. It has no checksum, because older versions read it to learn that they are too old. */
export const schemaRowKey = encodeKey(['z', 'schema']);

export function isSchemaRow(key: Key): boolean {
  return key.length === schemaRowKey.length && compareKeys(key, schemaRowKey) === 0;
}

/** `schemaRow`: `[1, schema]` in MessagePack. */
export function allowsChecksums(schemaRow: Uint8Array | undefined): boolean {
  return (schemaRow?.[2] ?? 1) >= firstSchemaWithChecksums;
}

/** A marker with one flipped bit still counts, so that the value fails its check instead of passing for an older one. */
export function hasChecksum(stored: Uint8Array): boolean {
  const flipped = (stored[0] ?? 0) ^ marker;
  return stored.length > crcBytes && (flipped & (flipped - 1)) === 0;
}

/** `isAllowed`: by the schema. Bytes that look as if they had a checksum always get one, but no record looks so. */
export function toStored(key: Key, value: Uint8Array, isAllowed: boolean): Uint8Array {
  if ((!isAllowed || isSchemaRow(key)) && !hasChecksum(value)) return value;
  const end = 1 + value.length;
  const stored = Buffer.allocUnsafe(end + crcBytes);
  stored[0] = marker;
  stored.set(value, 1);
  stored.writeUInt32LE(crc32(stored.subarray(0, end), crc32(key)), end);
  return stored;
}

export function isDamaged(key: Key, stored: Uint8Array): boolean {
  return hasChecksum(stored) && crc32(stored, crc32(key)) !== residue;
}

/** Throws DamagedValue. */
export function fromStored(key: Key, stored: Uint8Array): Uint8Array {
  if (isDamaged(key, stored)) throw new DamagedValue();
  return withoutChecksum(stored);
}

export type VerifyOptions = {
  readonly onDamage?: DamageListener | undefined;
  /** Returns damaged values as they are, because an operator has asked for that. Default: false. */
  readonly salvage?: boolean | undefined;
};

/** Verifies and removes the checksums in the results of `requests`. Throws DamagedValue. */
export function verifySnapshot(
  requests: readonly ReadRequest[],
  { revision, results }: Snapshot,
  { onDamage, salvage = false }: VerifyOptions = {},
): Snapshot {
  const verify = (request: ReadRequest, entry: Entry): Entry => {
    const { key, value } = entry;
    if (!salvage && isDamaged(key, value))
      throw Object.assign(new DamagedValue(onDamage?.(request) ? 'UNAVAILABLE' : 'CORRUPT'), { key });
    return { key, value: withoutChecksum(value), revision: entry.revision };
  };
  return {
    revision,
    results: requests.map((request, i) => results[i]?.map((entry) => verify(request, entry)) ?? []),
  };
}

/** Does not verify the value. */
export function withoutChecksum(stored: Uint8Array): Uint8Array {
  return hasChecksum(stored) ? stored.subarray(1, -crcBytes) : stored;
}
