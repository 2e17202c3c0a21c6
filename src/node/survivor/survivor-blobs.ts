import { status, type ServiceError } from '@grpc/grpc-js';
import {
  BlobError,
  blockBytes,
  inBlocks,
  isBlock,
  type BlobStore,
  type Chunk,
} from '../../storage/blobs/blob-store.js';
import type { ChunkClient } from '../blobs/chunk-client.js';
import type { NodeAddress } from '../peers/node-client.js';

/** Reads files and packs from a survivor's own store, and what that lacks from the other nodes. Stores nothing. */
export class SurvivorBlobs implements Pick<BlobStore, 'read'> {
  private nodes: Promise<readonly NodeAddress[]> | undefined;

  constructor(
    private readonly own: Pick<BlobStore, 'read'>,
    private readonly client: Pick<ChunkClient, 'read'>,
    private readonly findNodes: () => Promise<readonly NodeAddress[]>,
  ) {}

  /** Throws BlobError MISSING if nobody has the chunk, and UNAVAILABLE if the bucket or a node fails that may have it. */
  async *read(chunk: Chunk, from: number, to: number): AsyncGenerator<Uint8Array> {
    let at = from;
    let failure = new BlobError('MISSING', `no reachable node has chunk ${chunk.name}`);
    for await (const source of this.sources()) {
      try {
        for await (const bytes of source.read(chunk, at, to)) {
          at += bytes.length;
          yield bytes;
        }
        if (at >= Math.min(to, chunk.size)) return;
      } catch (error) {
        if (!(error instanceof BlobError)) throw error;
        if (error.code !== 'MISSING') failure = error;
      }
    }
    throw failure;
  }

  private async *sources(): AsyncGenerator<Pick<BlobStore, 'read'>> {
    yield this.own;
    this.nodes ??= this.findNodes();
    for (const node of await this.nodes)
      yield { read: (chunk, from, to) => this.readFrom(node, chunk, from, to) };
  }

  /** Ends at a damaged block. */
  private async *readFrom(
    node: NodeAddress,
    chunk: Chunk,
    from: number,
    to: number,
  ): AsyncGenerator<Uint8Array> {
    let at = from - (from % blockBytes);
    const end = Math.min(chunk.size, Math.ceil(to / blockBytes) * blockBytes);
    try {
      for await (const block of inBlocks(this.client.read(node, chunk, at, end))) {
        if (!isBlock(chunk, at / blockBytes, block)) return;
        yield block.subarray(Math.max(0, from - at), to - at);
        at += blockBytes;
      }
    } catch (cause) {
      const code = ((cause as Error).cause as Partial<ServiceError> | undefined)?.code;
      if (code !== status.UNAVAILABLE && code !== status.DEADLINE_EXCEEDED && code !== status.CANCELLED)
        throw cause;
      // A node that hangs must not delay every further chunk.
      if (code === status.DEADLINE_EXCEEDED)
        this.nodes = this.nodes?.then((nodes) => [...nodes.filter((other) => other !== node), node]);
      throw new BlobError('UNAVAILABLE', `${node.nodeId} stopped responding`, { cause });
    }
  }
}
