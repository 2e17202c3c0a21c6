import type { ResponseHeader as Header } from './api/etcdserverpb/rpc_pb.js';

/** The needed fields of etcd's `ResponseHeader`, which every response contains. */
export type ResponseHeader = {
  /** Revision of the store. */
  readonly revision: number;
  readonly raftTerm: bigint;
};

export function toHeader(header: Header | undefined): ResponseHeader {
  return { revision: Number(header?.revision ?? 0n), raftTerm: header?.raftTerm ?? 0n };
}
