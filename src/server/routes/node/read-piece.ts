import { NodeService } from '../../../api/holdfast/internal/v1/node_pb.js';
import { NodeHealth } from '../../../api/holdfast/v1/cluster_pb.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { BlobError } from '../../../storage/blobs/blob-store.js';
import { requireNode } from '../../auth/require-node.js';
import { dataBytes } from '../../grpc/data-bytes.js';
import { generatorStream } from '../../rpc/generator-stream.js';
import { stream } from '../../rpc/route.js';
import type { RequestContext } from '../../rpc/route.js';
import { decodeChunk, localChunks } from './local-chunks.js';

export const readPiece = stream(
  NodeService.method.readPiece,
  async (call, { piece, from, to }) => {
    const source = await allowedSource(call);
    const bytes = localChunks(call)[source](decodeChunk(piece), from, to);
    return { items: generatorStream(orNotFound(bytes)) };
  },
  (data: Uint8Array) => ({ data }),
  dataBytes,
);

/**
 * Without a majority, `backup` and `recover` collect chunks with nothing but a node's folder. They read the bucket
 * themselves, so a stolen folder gets no access to it here.
 */
async function allowedSource(call: RequestContext): Promise<'readHere' | 'readFromDisk'> {
  requireNode(call);
  if (await call.cluster.peerAccess?.mayUseData(call)) return 'readHere';
  if ((await call.cluster.node()).health === NodeHealth.NO_QUORUM) return 'readFromDisk';
  throw new ChatError('TOKEN_MALFORMED');
}

/** A node that was away has not fetched every piece yet, which is no error for its log. Its own reconciler reports damage. */
async function* orNotFound(bytes: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, undefined> {
  try {
    yield* bytes;
  } catch (cause) {
    const isMissing = cause instanceof BlobError && cause.code === 'MISSING';
    throw isMissing ? new ChatError('FILE_NOT_FOUND', { cause }) : cause;
  }
}
