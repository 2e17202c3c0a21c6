import { NodeService } from '../../../api/holdfast/internal/v1/node_pb.js';
import { NodeHealth } from '../../../api/holdfast/v1/cluster_pb.js';
import { requireNode } from '../../auth/require-node.js';
import { unary } from '../../rpc/route.js';

export const getNode = unary(NodeService.method.getNode, 'read', async (call, { probe, logEnd }) => {
  requireNode(call);
  if (!probe) {
    const node = await call.cluster.node();
    const end =
      logEnd && node.health !== NodeHealth.HEALTHY ? await call.cluster.ownCopy?.logEnd() : undefined;
    return { node, ...(end && { logEnd: { ...end, term: BigInt(end.term), index: BigInt(end.index) } }) };
  }
  const { cachedNode, clock, settingDigests } = call.cluster;
  return {
    node: cachedNode ?? {},
    ...(settingDigests && { settings: settingDigests }),
    clock: {
      wallTime: clock.machine.wall(),
      ...(clock.anchored && { serviceTime: clock.now() }),
      confirmed: clock.confirmedNow() !== undefined,
    },
  };
});
