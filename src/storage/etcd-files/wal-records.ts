// A segment of etcd's write-ahead log is a row of frames, followed by zeros. A frame is a length of 8 bytes, whose top byte
// gives the padding, and a record.
import { fromBinary } from '@bufbuild/protobuf';
import { WalRecordSchema } from '../../cluster/etcd-client/api/etcdserverpb/log_pb.js';
import type { WalRecord } from '../../cluster/etcd-client/api/etcdserverpb/log_pb.js';
import { StoreError } from '../kv/store-error.js';

export const recordTypes = { metadata: 1n, entry: 2n, crc: 4n, snapshot: 5n } as const;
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
    const record = decode(segment.subarray(start, start + length));
    if (record) crc = record.type === recordTypes.crc ? record.crc : crc32c(record.data, crc);
    if (record?.crc === crc) yield record;
    else if (isLast && isTorn(segment, start, at)) return;
    else throw new StoreError('CORRUPT', "etcd's log is damaged");
  }
}

function decode(bytes: Buffer): WalRecord | undefined {
  try {
    return fromBinary(WalRecordSchema, bytes);
  } catch {
    return undefined;
  }
}

/** As in etcd: a sector of the record was never written. */
function isTorn(segment: Buffer, start: number, end: number): boolean {
  for (let at = start; at < end;) {
    const next = Math.min(end, at - (at % sectorBytes) + sectorBytes);
    if (segment.subarray(at, next).every((byte) => byte === 0)) return true;
    at = next;
  }
  return end > segment.length;
}

const crcTable = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
  return crc;
});

export function crc32c(bytes: Uint8Array, previous: number): number {
  let crc = ~previous;
  for (const byte of bytes) crc = (crcTable[(crc ^ byte) & 0xff] ?? 0) ^ (crc >>> 8);
  return ~crc >>> 0;
}
