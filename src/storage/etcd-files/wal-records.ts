// A segment of etcd's write-ahead log is a row of frames, followed by zeros. A frame is a length of 8 bytes, whose top byte
// gives the padding, and a record.
import { fromBinary } from '@bufbuild/protobuf';
import { WalRecordSchema, type WalRecord } from '../../cluster/etcd-client/api/etcdserverpb/log_pb.js';
import { StoreError } from '../kv/store-error.js';

export const recordTypes = { metadata: 1n, entry: 2n, state: 3n, crc: 4n, snapshot: 5n } as const;
const lengthBytes = 8;
const sectorBytes = 512;

/** Ends before a record of the last segment that a crash has torn. Throws StoreError CORRUPT for other damage. */
export function* walRecords(segment: Buffer, isLast: boolean): Generator<WalRecord> {
  let crc = 0;
  for (let at = 0; at + lengthBytes <= segment.length;) {
    const length = segment.readUIntLE(at, 6);
    if (length === 0) return;
    const start = at + lengthBytes;
    at = start + length + (segment.readUInt8(start - 1) & 7);
    const record = decodeRecord(segment.subarray(start, start + length));
    if (record) crc = record.type === recordTypes.crc ? record.crc : crc32c(record.data, crc);
    if (record?.crc === crc) yield record;
    else if (isLast && isTorn(segment, start, at)) return;
    else throw new StoreError('CORRUPT', "etcd's log is damaged");
  }
}

export function decodeRecord(bytes: Buffer): WalRecord | undefined {
  try {
    return fromBinary(WalRecordSchema, bytes);
  } catch {
    return undefined;
  }
}

/** As in etcd: a sector of the record was never written. */
export function isTorn(segment: Buffer, start: number, end: number): boolean {
  for (let at = start; at < end;) {
    const next = Math.min(end, at - (at % sectorBytes) + sectorBytes);
    if (segment.subarray(at, next).every((byte) => byte === 0)) return true;
    at = next;
  }
  return end > segment.length;
}

/** Eight tables, for eight bytes in each step ("slicing by 8"). */
const crcTables = new Int32Array(8 * 256);
for (let at = 0; at < crcTables.length; at += 1) {
  let crc = crcTables[at - 256] ?? at;
  for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
  crcTables[at] = crc;
}

function lookUp(table: number, byte: number): number {
  return crcTables[(table << 8) | (byte & 0xff)] ?? 0;
}

export function crc32c(bytes: Uint8Array, previous: number): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let crc = ~previous;
  let at = 0;
  for (; at + 8 <= bytes.length; at += 8) {
    const low = crc ^ view.getInt32(at, true);
    const high = view.getInt32(at + 4, true);
    crc = lookUp(7, low) ^ lookUp(6, low >>> 8) ^ lookUp(5, low >>> 16) ^ lookUp(4, low >>> 24);
    crc ^= lookUp(3, high) ^ lookUp(2, high >>> 8) ^ lookUp(1, high >>> 16) ^ lookUp(0, high >>> 24);
  }
  for (; at < bytes.length; at += 1) crc = lookUp(0, crc ^ view.getUint8(at)) ^ (crc >>> 8);
  return ~crc >>> 0;
}
