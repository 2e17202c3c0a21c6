import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import { status, type ServiceError } from '@grpc/grpc-js';
import {
  NodeService,
  ReadPieceRequestSchema,
  ReadPieceResponseSchema,
  RemovePiecesRequestSchema,
  TakePieceRequestSchema,
} from '../../api/holdfast/internal/v1/node_pb.js';
import { BlobError, type Chunk } from '../../storage/blobs/blob-store.js';
import type { NodeAddress, NodeClient } from '../peers/node-client.js';

/** Milliseconds for copying or reading one chunk. On a slow network, this needs some 2 Mbit/s. */
const longest = 30_000;
const { takePiece, readPiece, removePieces } = NodeService.method;

/** Calls to other nodes that concern the chunks of files. */
export class ChunkClient {
  constructor(private readonly calls: Pick<NodeClient, 'ask' | 'follow'>) {}

  /** Resolves once the other node has the chunk on its disk. `holder`: id of a node to copy it from. */
  async take(node: NodeAddress, chunk: Chunk, holder: string): Promise<void> {
    const request = create(TakePieceRequestSchema, { piece: chunk, holder });
    const bytes = Buffer.from(toBinary(TakePieceRequestSchema, request));
    await this.attempt(() => this.calls.ask(takePiece, node, bytes, longest));
  }

  /** Reads from another node's own copy. */
  async *read(node: NodeAddress, chunk: Chunk, from: number, to: number): AsyncGenerator<Uint8Array> {
    const request = create(ReadPieceRequestSchema, { piece: chunk, from, to });
    const bytes = Buffer.from(toBinary(ReadPieceRequestSchema, request));
    const answers = this.calls.follow(readPiece, node, bytes, longest);
    try {
      for await (const answer of answers) yield fromBinary(ReadPieceResponseSchema, answer as Buffer).data;
    } catch (cause) {
      throw new BlobError('MISSING', `could not read a file chunk from ${node.address}`, { cause });
    } finally {
      answers.cancel();
    }
  }

  /** Never throws: the other node finds out by itself later. */
  async remove(node: NodeAddress, names: readonly string[]): Promise<void> {
    const request = create(RemovePiecesRequestSchema, { names: [...names] });
    const bytes = Buffer.from(toBinary(RemovePiecesRequestSchema, request));
    await this.calls.ask(removePieces, node, bytes, longest).catch(() => undefined);
  }

  private async attempt(act: () => Promise<unknown>): Promise<void> {
    try {
      await act();
    } catch (cause) {
      const isFull = (cause as Partial<ServiceError>).code === status.RESOURCE_EXHAUSTED;
      throw new BlobError(isFull ? 'FULL' : 'UNAVAILABLE', 'another node could not copy a file chunk', {
        cause,
      });
    }
  }
}
