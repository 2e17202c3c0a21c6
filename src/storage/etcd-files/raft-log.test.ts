import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { create, toBinary } from '@bufbuild/protobuf';
import type { DescMessage, MessageInitShape } from '@bufbuild/protobuf';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import {
  InternalRaftRequestSchema,
  MetadataSchema,
  RaftEntrySchema,
  RequestEnvelopeSchema,
  WalRecordSchema,
  WalSnapshotSchema,
} from '../../cluster/etcd-client/api/etcdserverpb/log_pb.js';
import { RaftLog } from './raft-log.js';
import { crc32c, recordTypes } from './wal-records.js';

type Item = { readonly type: bigint; readonly data: Uint8Array };

function encode<T extends DescMessage>(schema: T, message: MessageInitShape<T>): Uint8Array {
  return toBinary(schema, create(schema, message));
}

function entry(term: bigint, index: bigint): Item {
  const put = { key: Buffer.from(`${term}/${index}`), value: Buffer.alloc(2_000, 1) };
  const data = Buffer.concat([
    encode(InternalRaftRequestSchema, { put }),
    encode(RequestEnvelopeSchema, { header: Buffer.of() }),
  ]);
  return { type: recordTypes.entry, data: encode(RaftEntrySchema, { term, index, data }) };
}

function snapshot(term: bigint, index: bigint): Item {
  return { type: recordTypes.snapshot, data: encode(WalSnapshotSchema, { term, index }) };
}

function segment(...items: readonly Item[]): Buffer {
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

/** `segments`: by the index of their first entry. */
async function keysAfter(applied: number, segments: Readonly<Record<number, Buffer>>): Promise<string[]> {
  const folder = await temporaryFolder();
  const wal = join(folder, 'member', 'wal');
  await mkdir(wal, { recursive: true });
  for (const [index, bytes] of Object.entries(segments))
    await writeFile(join(wal, `${index.padStart(16, '0')}-${index.padStart(16, '0')}.wal`), bytes);
  const log = await RaftLog.read(folder, applied);
  return [...log.requestsAfter(applied)].map(({ put }) => Buffer.from(put?.key ?? '').toString());
}

const three = [entry(1n, 1n), entry(1n, 2n), entry(1n, 3n)];

it('drops the entries that a new leader has overwritten, also in an earlier segment', async () => {
  expect(await keysAfter(0, { 0: segment(...three), 4: segment(entry(2n, 2n)) })).toEqual(['1/1', '2/2']);
});

it("keeps the entries after its own snapshot, but not those that the leader's snapshot contradicts", async () => {
  expect(await keysAfter(2, { 0: segment(...three, snapshot(1n, 2n)) })).toEqual(['1/3']);
  expect(await keysAfter(2, { 0: segment(...three, snapshot(2n, 2n)) })).toEqual([]);
});

it('refuses a gap between the database and the log', async () => {
  await expect(keysAfter(3, { 0: segment(...three, snapshot(2n, 8n), entry(2n, 9n)) })).rejects.toThrow(
    'does not continue',
  );
});

it('ends before a torn record, and refuses a damaged one', async () => {
  const torn = segment(...three).fill(0, 5_120);
  expect(await keysAfter(0, { 0: torn })).toEqual(['1/1', '1/2']);
  expect(await keysAfter(0, { 0: torn.subarray(0, 5_000) })).toEqual(['1/1', '1/2']);
  await expect(keysAfter(0, { 0: torn, 4: segment() })).rejects.toThrow('damaged');
  await expect(keysAfter(0, { 0: segment(...three).fill(2, 3_000, 3_001) })).rejects.toThrow('damaged');
});
