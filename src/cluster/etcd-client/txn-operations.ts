import type { MessageInitShape } from '@bufbuild/protobuf';
import {
  Compare_CompareResult,
  Compare_CompareTarget,
  type CompareSchema,
  type RequestOpSchema,
} from './api/etcdserverpb/rpc_pb.js';
import { prefixRange } from './prefix-range.js';

export type TxnCompare = MessageInitShape<typeof CompareSchema>;
export type TxnOperation = MessageInitShape<typeof RequestOpSchema>;

/** Holds if the key was last written at this revision; 0: if the key does not exist. */
export function unchanged(key: string, revision: bigint): TxnCompare {
  return {
    key: Buffer.from(key),
    target: Compare_CompareTarget.MOD,
    result: Compare_CompareResult.EQUAL,
    targetUnion: { case: 'modRevision', value: revision },
  };
}

export function put(key: string, value: string): TxnOperation {
  return { request: { case: 'requestPut', value: { key: Buffer.from(key), value: Buffer.from(value) } } };
}

export function deleteKey(key: string | Uint8Array): TxnOperation {
  return { request: { case: 'requestDeleteRange', value: { key: Buffer.from(key) } } };
}

export function deletePrefix(prefix: string): TxnOperation {
  return { request: { case: 'requestDeleteRange', value: prefixRange(prefix) } };
}
