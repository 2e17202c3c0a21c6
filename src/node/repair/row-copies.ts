import {
  CheckRowsRequestSchema,
  CheckRowsResponseSchema,
  NodeService,
  type CheckRowsRequest,
  type CheckRowsResponse,
  type RowRead,
} from '../../api/holdfast/internal/v1/node_pb.js';
import { decodeBinary, encodeBinary } from '../../platform/protobuf/binary.js';
import type { EtcdStore } from '../../storage/etcd/etcd-store.js';
import type { ConfirmRead } from '../../storage/etcd/read-digest.js';
import { DamagedValue } from '../../storage/kv/damaged-value.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { ReadRequest, Revision } from '../../storage/kv/store.js';
import type { NodeAddress, NodeClient } from '../peers/node-client.js';
import { DamagedRows, type CopiesVerdict } from './damaged-rows.js';

/** Milliseconds for another node's response. */
const timeout = 3_000;

export type RowCopiesDependencies = {
  readonly nodeId: string;
  readonly calls: Pick<NodeClient, 'ask'>;
  /** Their names, including this node's. Empty while they are unknown. */
  readonly voters: () => readonly string[];
  readonly addressOf: (nodeId: string) => NodeAddress | undefined;
  /** Takes this node out of service until it has been repaired. */
  readonly repair: () => Promise<void>;
};

/** Compares this node's rows with the other nodes' copies (docs/development/design/storage.md#checksums). */
export class RowCopies {
  readonly damaged: DamagedRows;
  private store: Pick<EtcdStore, 'digest'> | undefined;

  constructor(private readonly dependencies: RowCopiesDependencies) {
    const { nodeId, repair } = dependencies;
    this.damaged = new DamagedRows(nodeId, { judge: async (request) => this.judge(request), repair });
  }

  start(store: Pick<EtcdStore, 'read' | 'digest'>): void {
    this.store = store;
    this.damaged.start(store);
  }

  async close(): Promise<void> {
    await this.damaged.close();
  }

  /** The only voter of a cluster has nobody to ask. */
  readonly confirm: ConfirmRead = async (requests, revision, digest) => {
    if (this.dependencies.voters().length === 1) return true;
    const confirmations = this.askOthers(requests, revision).map(async (response) => {
      if (Buffer.compare((await response).digest, digest) !== 0) throw new Error('its copy differs');
      return true;
    });
    return Promise.any(confirmations).catch(() => false);
  };

  /** Throws StoreError. */
  async respond({ reads, revision }: CheckRowsRequest): Promise<{ digest: Uint8Array; hasDamage: boolean }> {
    if (!this.store) throw new StoreError('UNAVAILABLE', 'the node is still starting');
    const digest = await this.store
      .digest(reads.map(decodeRead), Number(revision))
      .catch((error: unknown) => {
        if (error instanceof DamagedValue) return new Uint8Array();
        // A compacted revision is no fault of this program.
        throw new StoreError('UNAVAILABLE', 'the rows cannot be read now', { cause: error });
      });
    return { digest, hasDamage: this.damaged.hasAny };
  }

  /** A repair takes this node's vote away, and copies everything from whichever other node leads. */
  private async judge(request: ReadRequest): Promise<CopiesVerdict> {
    const voters = this.dependencies.voters().length;
    const responses = await Promise.all(
      this.askOthers([request], 0).map(async (response) => response.catch(() => undefined)),
    );
    if (responses.filter((response) => response?.hasDamage === false).length > voters / 2)
      return 'repairable';
    return voters > 0 && responses.every((response) => response?.digest.length === 0) ? 'lost' : 'open';
  }

  private askOthers(reads: readonly ReadRequest[], revision: Revision): Promise<CheckRowsResponse>[] {
    const { nodeId, calls, voters, addressOf } = this.dependencies;
    const request = encodeBinary(CheckRowsRequestSchema, {
      reads: reads.map(encodeRead),
      revision: BigInt(revision),
    });
    const ask = async (id: string) => {
      const node = addressOf(id);
      if (!node) throw new Error(`the address of ${id} is unknown`);
      const response = await calls.ask(NodeService.method.checkRows, node, request, timeout);
      return decodeBinary(CheckRowsResponseSchema, response);
    };
    return voters()
      .filter((id) => id !== nodeId)
      .map(ask);
  }
}

function encodeRead(request: ReadRequest) {
  if ('key' in request) return { key: request.key };
  const { start, end, limit = 0, reverse = false } = request;
  return { key: start, end, limit, reverse };
}

function decodeRead({ key, end, limit, reverse }: RowRead): ReadRequest {
  return end.length === 0 ? { key } : { start: key, end, reverse, ...(limit > 0 && { limit }) };
}
