import { create, type MessageInitShape } from '@bufbuild/protobuf';
import {
  RangeResponseSchema,
  TxnRequestSchema,
  TxnResponseSchema,
  type RangeResponse,
  type TxnResponse,
} from '../../../src/cluster/etcd-client/api/etcdserverpb/rpc_pb.js';

type Range = { readonly key?: Uint8Array | undefined; readonly rangeEnd?: Uint8Array | undefined };
type Entry = { readonly key: Uint8Array; readonly value: Uint8Array; readonly modRevision: bigint };

const text = (bytes: Uint8Array | undefined): string => Buffer.from(bytes ?? []).toString();

/** The reads of etcd, and its transactions as far as `txn-operations.ts` builds them. */
export class MemoryEtcd {
  readonly entries = new Map<string, Entry>();
  private revision = 0n;

  /** All values. */
  get contents(): string {
    return [...this.entries.values()].map(({ value }) => text(value)).join();
  }

  range(range: Range): Promise<RangeResponse> {
    return Promise.resolve(create(RangeResponseSchema, { kvs: this.find(range) }));
  }

  txn(init: MessageInitShape<typeof TxnRequestSchema>): Promise<TxnResponse> {
    const { compare, success } = create(TxnRequestSchema, init);
    const succeeded = compare.every(
      ({ key, targetUnion }) => (this.entries.get(text(key))?.modRevision ?? 0n) === targetUnion.value,
    );
    this.revision += 1n;
    for (const { request } of succeeded ? success : []) {
      if (request.case === 'requestPut') {
        const { key, value } = request.value;
        this.entries.set(text(key), { key, value, modRevision: this.revision });
      }
      if (request.case === 'requestDeleteRange')
        for (const { key } of this.find(request.value)) this.entries.delete(text(key));
    }
    return Promise.resolve(create(TxnResponseSchema, { succeeded }));
  }

  private find({ key, rangeEnd }: Range): Entry[] {
    const [start, end] = [text(key), text(rangeEnd)];
    return [...this.entries]
      .filter(([name]) => name === start || (name > start && name < end))
      .map(([, entry]) => entry);
  }
}
