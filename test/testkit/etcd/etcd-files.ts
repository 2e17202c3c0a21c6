// Small files in the formats of etcd's log and database.
import { create, toBinary, type DescMessage, type MessageInitShape } from '@bufbuild/protobuf';
import {
  InternalRaftRequestSchema,
  MetadataSchema,
  RaftEntrySchema,
  RequestEnvelopeSchema,
  WalRecordSchema,
  WalSnapshotSchema,
} from '../../../src/cluster/etcd-client/api/etcdserverpb/log_pb.js';
import { KeyValueSchema } from '../../../src/cluster/etcd-client/api/mvccpb/kv_pb.js';
import { crc32c, recordTypes } from '../../../src/storage/etcd-files/wal-records.js';

type Item = { readonly type: bigint; readonly data: Uint8Array };

function encode<T extends DescMessage>(schema: T, message: MessageInitShape<T>): Uint8Array {
  return toBinary(schema, create(schema, message));
}

export function entry(term: bigint, index: bigint): Item {
  const put = { key: Buffer.from(`${term}/${index}`), value: Buffer.alloc(2_000, 1) };
  const data = Buffer.concat([
    encode(InternalRaftRequestSchema, { put }),
    encode(RequestEnvelopeSchema, { header: Buffer.of() }),
  ]);
  return { type: recordTypes.entry, data: encode(RaftEntrySchema, { term, index, data }) };
}

export function snapshot(term: bigint, index: bigint): Item {
  return { type: recordTypes.snapshot, data: encode(WalSnapshotSchema, { term, index }) };
}

export function segment(...items: readonly Item[]): Buffer {
  let crc = 0;
  const metadata = { type: recordTypes.metadata, data: encode(MetadataSchema, { ClusterID: 1n }) };
  const frames = [metadata, ...items].flatMap((item) => {
    crc = crc32c(item.data, crc);
    const record = encode(WalRecordSchema, { ...item, crc });
    const length = Buffer.alloc(8);
    length.writeUInt32LE(record.length);
    return [length, record];
  });
  return Buffer.concat(frames);
}

const pageSize = 256;

/** The pages: meta, the buckets (one of them inline), a branch, and a leaf with one key. */
export function boltFile(): Buffer {
  const meta = words(0xed0cdaed, 2, pageSize, 0, 1, 0, 0, 0, 0, 0, 4, 0, 1, 0);
  const checksum = Buffer.alloc(8);
  checksum.writeBigUInt64LE(
    meta.reduce(
      (hash, byte) => BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n),
      0xcbf29ce484222325n,
    ),
  );
  const inline = Buffer.concat([words(0, 0, 0, 0), leaf(0, { consistent_index: words(0, 0) })]);
  const value = encode(KeyValueSchema, { key: Buffer.from('a'), value: Buffer.from('b') });
  const pages = [
    [words(0, 0, 4, 0), meta, checksum],
    [leaf(1, { key: words(2, 0, 0, 0), meta: inline })],
    [words(2, 0, 0x1_0001, 0), words(0, 0, 3, 0)],
    [leaf(3, { ['\0'.repeat(17)]: value })],
  ];
  return Buffer.concat(pages.map((parts) => Buffer.concat(parts, pageSize)));
}

function leaf(id: number, values: Readonly<Record<string, Uint8Array>>): Buffer {
  const entries = Object.entries(values);
  let data = Buffer.alloc(0);
  const elements = entries.map(([key, value], i) => {
    const element = words(0, 16 * (entries.length - i) + data.length, key.length, value.length);
    data = Buffer.concat([data, Buffer.from(key), value]);
    return element;
  });
  return Buffer.concat([words(id, 0, (entries.length << 16) | 2, 0), ...elements, data]);
}

function words(...values: readonly number[]): Buffer {
  return Buffer.from(Uint32Array.from(values).buffer);
}
