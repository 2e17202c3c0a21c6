import type { MessageInitShape } from '@bufbuild/protobuf';
import {
  Compare_CompareTarget,
  TxnRequestSchema,
  TxnResponseSchema,
  type CompareSchema,
  type RequestOpSchema,
  type TxnRequest,
} from '../../cluster/etcd-client/api/etcdserverpb/rpc_pb.js';
import { toHeader, type ResponseHeader } from '../../cluster/etcd-client/response-header.js';
import { decodeBinary, encodeBinary } from '../../platform/protobuf/binary.js';
import type { Check, Commit, CommitResult, Write } from '../kv/store.js';
import { finalWrites } from './final-writes.js';
import type { Keyspace } from './keyspace.js';

type Operation = MessageInitShape<typeof RequestOpSchema>;

/** No key has this revision. */
const neverHeld = -1;

/**
 * Every commit that deletes data also deletes this key of etcd, so that each node learns of it, even after a crash or
 * an absence (src/node/erasure). It is a deletion because etcd refuses puts at its quota.
 */
export const nothingDeletedKey = Buffer.from('e/nothing-deleted', 'ascii');
/** A commit that deletes more keys is assumed to find some of them. */
const maxLookups = 8;

/**
 * Encodes several commits as one etcd transaction. Each commit is a nested transaction with its own checks
 * and outcome. `time`: milliseconds since 1970, for `batchTime`.
 */
export function encodeBatch(commits: readonly Commit[], keyspace: Keyspace, time?: number): Buffer {
  const failure = commits.some(hasPuts) ? [neverDone(keyspace)] : [];
  if (time !== undefined) failure.push(timeMark(keyspace, time));
  const success = commits.map((commit) => nestedTxn(commit, keyspace));
  return encodeBinary(TxnRequestSchema, { success, failure });
}

/** A batch that takes this many bytes in the Raft log, and changes no key and no revision. `time`: as for `encodeBatch`. */
export function encodePadding(bytes: number, keyspace: Keyspace, time: number): Buffer {
  // Not zeros, which look like a torn write.
  const targetUnion = { case: 'value' as const, value: Buffer.alloc(bytes, '.') };
  const compare = [{ target: Compare_CompareTarget.VALUE, key: keyspace.all.key, targetUnion }];
  const success: Operation[] = [{ request: { case: 'requestTxn', value: { compare } } }];
  return encodeBinary(TxnRequestSchema, { success, failure: [timeMark(keyspace, time)] });
}

/** Returns one result for each commit, in the same order. */
export function decodeBatch(
  answer: Uint8Array,
  count: number,
): { readonly header: ResponseHeader; readonly results: readonly CommitResult[] } {
  const { header: stated, responses } = decodeBinary(TxnResponseSchema, answer);
  if (!stated || responses.length !== count)
    throw new Error('etcd returned the wrong number of commit results');
  const header = toHeader(stated);
  const results = responses.map(({ response }) => ({
    ok: response.case === 'responseTxn' && response.value.succeeded,
    revision: header.revision,
  }));
  return { header, results };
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

/**
 * A put for the `failure` branch, which never runs because a batch has no condition. Before 3.5.33 and 3.6.14, etcd checks its
 * quota only against the puts at the top level of a transaction, in either branch. Without this put, nested
 * ones would pass a full quota and the space alarm there, but not on a newer member.
 */
function neverDone({ all }: Keyspace): Operation {
  return { request: { case: 'requestPut', value: { key: all.key } } };
}

/** etcd's log has no times. The limit of a read that never runs brings one there, and nothing into the database. */
function timeMark({ all }: Keyspace, time: number): Operation {
  return { request: { case: 'requestRange', value: { key: all.key, limit: BigInt(Math.ceil(time)) } } };
}

/** The order of the writes does not matter: `finalWrites` ensures that no key is written twice. */
function nestedTxn({ checks, writes }: Commit, keyspace: Keyspace): Operation {
  const { puts, deletes, deleteRanges } = finalWrites(writes);
  const success: Operation[] = [];
  for (const { key, value } of puts)
    success.push({ request: { case: 'requestPut', value: { key: keyspace.toEtcd(key), value } } });
  for (const key of deletes)
    success.push({ request: { case: 'requestDeleteRange', value: { key: keyspace.toEtcd(key) } } });
  for (const range of deleteRanges)
    success.push({ request: { case: 'requestDeleteRange', value: keyspace.rangeToEtcd(range) } });
  success.push(...deletionNotice(writes, keyspace));
  const compare = checks.map((check) => comparison(check, keyspace));
  return { request: { case: 'requestTxn', value: { compare, success } } };
}

/** Deletes `nothingDeletedKey`, unless the writes find nothing to delete or erase. */
function deletionNotice(writes: readonly Write[], keyspace: Keyspace): Operation[] {
  const erasing = writes.filter((write) => write.type !== 'put' || write.erase === true);
  if (erasing.length === 0) return [];
  const notice: Operation = { request: { case: 'requestDeleteRange', value: { key: nothingDeletedKey } } };
  const keys = erasing.flatMap((write) => (write.type === 'deleteRange' ? [] : [write.key]));
  if (keys.length < erasing.length || keys.length > maxLookups) return [notice];
  // etcd makes all comparisons before the first write.
  const compare = keys.map((key) => comparison({ key, revision: null }, keyspace));
  return [{ request: { case: 'requestTxn', value: { compare, failure: [notice] } } }];
}

function comparison({ key, revision }: Check, keyspace: Keyspace): MessageInitShape<typeof CompareSchema> {
  // etcd treats a missing key as one with revision 0.
  const held = revision !== null && Number.isSafeInteger(revision) && revision > 0;
  const value = BigInt(revision === null ? 0 : held ? revision : neverHeld);
  return {
    target: Compare_CompareTarget.MOD,
    key: keyspace.toEtcd(key),
    targetUnion: { case: 'modRevision', value },
  };
}
