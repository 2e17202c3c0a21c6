import type { Piece as ApiPiece } from '../../../api/holdfast/internal/v1/node_pb.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { Chunk } from '../../../storage/blobs/blob-store.js';
import type { RequestContext } from '../../rpc/route.js';
import type { LocalChunks } from '../../status/cluster.js';

/** The chunks of files that this node shares with the others. Throws STORE_UNAVAILABLE on a single server. */
export function localChunks(call: RequestContext): LocalChunks {
  const chunks = call.cluster.localChunks;
  if (!chunks) throw new ChatError('STORE_UNAVAILABLE');
  return chunks;
}

export function decodeChunk(piece: ApiPiece | undefined): Chunk {
  const { name = '', size = 0, hashes = new Uint8Array() } = piece ?? {};
  return { name, size, hashes };
}
