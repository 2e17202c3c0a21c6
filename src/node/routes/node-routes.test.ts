import { create } from '@bufbuild/protobuf';
import { expect, it } from 'vitest';
import { NodeService, ReadPieceRequestSchema } from '../../api/holdfast/internal/v1/node_pb.js';
import { NodeHealth } from '../../api/holdfast/v1/cluster_pb.js';
import { BlobError } from '../../storage/blobs/blob-store.js';
import { RequestContext, type ServerContext } from '../../rpc/request-context.js';
import type { StreamRoute } from '../../rpc/route.js';
import { coreNodeRoutes } from './node-routes.js';

const readPiece = coreNodeRoutes.find(({ method }) => method === NodeService.method.readPiece) as StreamRoute;

const failing = (error: Error) => () => ({
  [Symbol.asyncIterator]: () => ({ next: () => Promise.reject(error) }),
});

async function readWith(error: Error, cluster: object = {}) {
  const localChunks = { readHere: failing(error), readFromDisk: failing(new Error('only the disk')) };
  const server = {
    cluster: {
      peerAccess: { admit: () => ({}), mayUseData: () => Promise.resolve(true) },
      localChunks,
      ...cluster,
    },
  };
  const call = new RequestContext(server as unknown as ServerContext, 'Bearer s', undefined, () => '');
  const { items } = await readPiece.open(call, create(ReadPieceRequestSchema));
  return items.next();
}

it('refuses a piece that this node does not have, and passes other failures on for the log', async () => {
  const missing = new BlobError('MISSING', 'not here');
  await expect(readWith(missing)).rejects.toMatchObject({ reason: 'FILE_NOT_FOUND' });
  const broken = new BlobError('UNAVAILABLE', 'the disk fails');
  await expect(readWith(broken)).rejects.toBe(broken);
});

it("serves a caller that has only a node's folder from the disk, and only without a majority", async () => {
  const peerAccess = { admit: () => ({}), mayUseData: () => Promise.resolve(false) };
  const readAt = async (health: NodeHealth) =>
    readWith(new Error('the bucket too'), { peerAccess, node: () => Promise.resolve({ health }) });
  await expect(readAt(NodeHealth.NO_QUORUM)).rejects.toThrow('only the disk');
  await expect(readAt(NodeHealth.HEALTHY)).rejects.toMatchObject({ reason: 'TOKEN_MALFORMED' });
});
