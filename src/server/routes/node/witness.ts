import { NodeService } from '../../../api/holdfast/internal/v1/node_pb.js';
import { requireNode } from '../../auth/require-node.js';
import { unary } from '../../rpc/route.js';

export const witness = unary(NodeService.method.witness, 'read', async (call, { testimony }) => {
  // An old copy of a folder has old secrets, and is the one that has to hear this.
  if (call.misdirected || !call.cluster.peerAccess?.hasMemberKey(call)) requireNode(call);
  const isProven = async () => (await call.cluster.peerAccess?.mayUseData(call)) === true;
  return { testimony: (await call.cluster.witnesses?.respond(call.sender, testimony, isProven)) ?? '' };
});
