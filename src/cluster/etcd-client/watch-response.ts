import { decodeBinary } from '../../platform/protobuf/binary.js';
import { WatchResponseSchema } from './api/etcdserverpb/rpc_pb.js';
import { Event_EventType } from './api/mvccpb/kv_pb.js';
import { toHeader, type ResponseHeader } from './response-header.js';

/** A key that was written or deleted at a revision. */
export type WatchEvent = {
  readonly deleted: boolean;
  readonly key: Uint8Array;
  /** Empty if the key was deleted. */
  readonly value: Uint8Array;
  readonly revision: number;
};

/** The needed fields of etcd's `WatchResponse`. */
export type WatchResponse = {
  readonly header: ResponseHeader;
  readonly created: boolean;
  readonly canceled: boolean;
  readonly cancelReason: string;
  /** 0 unless the requested revision was compacted. */
  readonly compactRevision: number;
  readonly events: readonly WatchEvent[];
};

const nothing: Uint8Array = new Uint8Array(0);

/** Keys and values share the memory of `bytes`. Throws an error if the message is truncated. */
export function decodeWatchResponse(bytes: Uint8Array): WatchResponse {
  const response = decodeBinary(WatchResponseSchema, bytes);
  const { created, canceled, cancelReason } = response;
  const events = response.events.map(({ type, kv }) => ({
    deleted: type === Event_EventType.DELETE,
    key: kv?.key ?? nothing,
    value: kv?.value ?? nothing,
    revision: Number(kv?.modRevision ?? 0n),
  }));
  const compactRevision = Number(response.compactRevision);
  return { header: toHeader(response.header), created, canceled, cancelReason, compactRevision, events };
}
