import type { WalRecord } from '../../cluster/etcd-client/api/etcdserverpb/log_pb.js';
import { crc32c, decodeRecord, recordTypes } from './wal-records.js';

/** Bytes of a frame's length. Frames begin at multiples of this. */
const lengthBytes = 8;

/** Finds the records of a damaged log, also those after the damage. Each checksum continues that of the record before. */
export class IntactRecords {
  private crc: number | undefined;

  /** Call this for the segments in order. Yields 'gap' where records are missing. */
  *of(segment: Buffer): Generator<WalRecord | 'gap'> {
    for (let at = 0; at + lengthBytes <= segment.length;) {
      const length = segment.readUInt32LE(at);
      const padding = -length & 7;
      const start = at + lengthBytes;
      const isFrame =
        length > 0 && segment.readUInt32LE(at + 4) === (padding === 0 ? 0 : (0x80 | padding) * 2 ** 24);
      const record = isFrame ? decodeRecord(segment.subarray(start, start + length)) : undefined;
      at = record ? start + length + padding : start;
      if (!record) continue;
      const expected =
        record.type === recordTypes.crc ? (this.crc ?? record.crc) : crc32c(record.data, this.crc ?? 0);
      this.crc = record.crc;
      yield record.crc === expected ? record : 'gap';
    }
  }
}
