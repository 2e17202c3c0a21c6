import { create } from '@bufbuild/protobuf';
import { expect, it } from 'vitest';
import { accessWith } from '../../../../test/testkit/network/peer-access.js';
import { ReadPieceRequestSchema } from '../../../api/holdfast/internal/v1/node_pb.js';
import { BlobError } from '../../../storage/blobs/blob-store.js';
import { DecodedRequests } from '../../limits/decoded-requests.js';
import type { RequestContext } from '../../rpc/route.js';
import { readPiece } from './read-piece.js';

async function readWith(error: Error) {
  const readHere = () => ({ [Symbol.asyncIterator]: () => ({ next: () => Promise.reject(error) }) });
  const call = {
    authorization: 'Bearer s',
    limits: { decoded: new DecodedRequests() },
    cluster: { peerAccess: accessWith('s'), localChunks: { readHere } },
  };
  const { items } = await readPiece.open(call as unknown as RequestContext, create(ReadPieceRequestSchema));
  return items.next();
}

it('refuses a piece that this node does not have, and passes other failures on for the log', async () => {
  const missing = new BlobError('MISSING', 'not here');
  await expect(readWith(missing)).rejects.toMatchObject({ reason: 'FILE_NOT_FOUND' });
  const broken = new BlobError('UNAVAILABLE', 'the disk fails');
  await expect(readWith(broken)).rejects.toBe(broken);
});
