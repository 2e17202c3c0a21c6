import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { Compare_CompareTarget } from '../../cluster/etcd-client/api/etcdserverpb/rpc_pb.js';
import type { TxnRequest } from '../../cluster/etcd-client/api/etcdserverpb/rpc_pb.js';
import { readFields, readMessage } from '../../cluster/etcd-client/read-fields.js';
import { readHeader } from '../../cluster/etcd-client/response-header.js';
import type { ResponseHeader } from '../../cluster/etcd-client/response-header.js';
import type { Check, Commit, CommitResult } from '../kv/store.js';
import { finalWrites } from './final-writes.js';
import type { Keyspace } from './keyspace.js';

/** Field numbers in proto/etcd. */
const txnFields = { compare: 1, success: 2, failure: 3 } as const;
const opFields = { range: 1, put: 2, deleteRange: 3, txn: 4 } as const;
const compareFields = { target: 2, key: 3, modRevision: 6 } as const;
const putFields = { key: 1, value: 2 } as const;
const rangeFields = { key: 1, rangeEnd: 2, limit: 3 } as const;
const answerFields = { header: 1, succeeded: 2, responses: 3 } as const;
const responseFields = { txn: 4 } as const;

/** No key has this revision. */
const neverHeld = -1;

/**
 * Encodes several commits as one etcd transaction. Each commit is a nested transaction with its own checks
 * and outcome. `time`: milliseconds since 1970, for `batchTime`.
 */
export function encodeBatch(commits: readonly Commit[], keyspace: Keyspace, time?: number): Buffer {
  const writer = new BinaryWriter();
  for (const commit of commits) {
    writeMessage(writer, txnFields.success, () => {
      writeMessage(writer, opFields.txn, () => writeCommit(writer, commit, keyspace));
    });
  }
  if (commits.some(hasPuts)) writeNeverDone(writer, keyspace);
  if (time !== undefined) writeTime(writer, keyspace, time);
  const { buffer, byteOffset, length } = writer.finish();
  return Buffer.from(buffer, byteOffset, length);
}

/** Returns one result for each commit, in the same order. */
export function decodeBatch(
  answer: Uint8Array,
  count: number,
): { readonly header: ResponseHeader; readonly results: readonly CommitResult[] } {
  let header: ResponseHeader | undefined;
  const succeeded: boolean[] = [];
  const reader = new BinaryReader(answer);
  readFields(reader, answer.length, (field) => {
    if (field === answerFields.header) header = readMessage(reader, readHeader);
    else if (field === answerFields.responses) succeeded.push(readMessage(reader, readResponse));
    else return false;
    return true;
  });
  if (!header || succeeded.length !== count) throw new Error('etcd answered to another number of commits');
  const { revision } = header;
  return { header, results: succeeded.map((ok) => ({ ok, revision })) };
}

/** Whether `encodeBatch` has written a transaction of the Raft log. */
export function isBatch({ success }: TxnRequest): boolean {
  return success[0]?.request.case === 'requestTxn';
}

export function batchTime({ failure }: TxnRequest): number | undefined {
  const last = failure.at(-1)?.request;
  return last?.case === 'requestRange' ? Number(last.value.limit) : undefined;
}

export function hasPuts({ writes }: Commit): boolean {
  return writes.some(({ type }) => type === 'put');
}

/** Whether the checks of a nested transaction held. */
function readResponse(reader: BinaryReader, end: number): boolean {
  let succeeded = false;
  readFields(reader, end, (field) => {
    if (field === responseFields.txn) succeeded = readMessage(reader, readSucceeded);
    return field === responseFields.txn;
  });
  return succeeded;
}

function readSucceeded(reader: BinaryReader, end: number): boolean {
  let succeeded = false;
  readFields(reader, end, (field) => {
    if (field === answerFields.succeeded) succeeded = reader.bool();
    return field === answerFields.succeeded;
  });
  return succeeded;
}

/**
 * Adds a put to the `failure` branch, which never runs because a batch has no condition. etcd checks its
 * quota only against the puts at the top level of a transaction, in either branch. Without this put, nested
 * ones would pass a full quota and the space alarm (observed with etcd 3.5.30).
 */
function writeNeverDone(writer: BinaryWriter, { all }: Keyspace): void {
  writeMessage(writer, txnFields.failure, () => {
    writeMessage(writer, opFields.put, () => writeBytes(writer, putFields.key, all.key));
  });
}

/** etcd's log has no times. The limit of a read that never runs brings one there, and nothing into the database. */
function writeTime(writer: BinaryWriter, { all }: Keyspace, time: number): void {
  writeMessage(writer, txnFields.failure, () => {
    writeMessage(writer, opFields.range, () => {
      writeBytes(writer, rangeFields.key, all.key);
      writer.tag(rangeFields.limit, WireType.Varint).int64(Math.ceil(time));
    });
  });
}

/** The order of the writes does not matter: `finalWrites` ensures that no key is written twice. */
function writeCommit(writer: BinaryWriter, { checks, writes }: Commit, keyspace: Keyspace): void {
  const { puts, deletes, deleteRanges } = finalWrites(writes);
  const writeOp = (field: number, write: () => void) => {
    writeMessage(writer, txnFields.success, () => writeMessage(writer, field, write));
  };
  for (const check of checks) {
    writeMessage(writer, txnFields.compare, () => writeCheck(writer, check, keyspace));
  }
  for (const { key, value } of puts) {
    writeOp(opFields.put, () => {
      writeBytes(writer, putFields.key, keyspace.toEtcd(key));
      writeBytes(writer, putFields.value, value);
    });
  }
  for (const key of deletes) {
    writeOp(opFields.deleteRange, () => writeBytes(writer, rangeFields.key, keyspace.toEtcd(key)));
  }
  for (const range of deleteRanges) {
    writeOp(opFields.deleteRange, () => {
      const { key, rangeEnd } = keyspace.rangeToEtcd(range);
      writeBytes(writer, rangeFields.key, key);
      writeBytes(writer, rangeFields.rangeEnd, rangeEnd);
    });
  }
}

function writeCheck(writer: BinaryWriter, { key, revision }: Check, keyspace: Keyspace): void {
  // etcd treats a missing key as one with revision 0.
  const held = revision !== null && Number.isSafeInteger(revision) && revision > 0;
  writer.tag(compareFields.target, WireType.Varint).int32(Compare_CompareTarget.MOD);
  writeBytes(writer, compareFields.key, keyspace.toEtcd(key));
  writer.tag(compareFields.modRevision, WireType.Varint);
  writer.int64(revision === null ? 0 : held ? revision : neverHeld);
}

function writeMessage(writer: BinaryWriter, field: number, write: () => void): void {
  writer.tag(field, WireType.LengthDelimited).fork();
  write();
  writer.join();
}

function writeBytes(writer: BinaryWriter, field: number, value: Uint8Array): void {
  writer.tag(field, WireType.LengthDelimited).bytes(value);
}
