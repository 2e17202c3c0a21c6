import { LeadershipService } from '../../api/holdfast/internal/v1/leadership_pb.js';
import { operatorOnly } from '../../rpc/auth/policies.js';
import { unary, type Routes } from '../../rpc/route.js';
import type { NodeServer } from './node-server.js';

const maxSeconds = 24 * 3_600;

export const leadershipRoutes: Routes<object, NodeServer> = [
  unary(LeadershipService.method.stepDown, 'long', operatorOnly, async ({ server: { cluster } }, request) => {
    const { leadership, identity } = cluster;
    if (!leadership?.hasOtherVoters || !identity)
      return { refusal: 'There is no other node that could lead.' };
    if (request.seconds > maxSeconds) return { refusal: 'A node can step down for up to 24 hours.' };
    const nodeId = request.nodeId || identity.nodeId;
    if (!cluster.isMember?.(nodeId))
      return { refusal: `There is no node named ${nodeId}. Run "holdfast status" to list the nodes.` };
    const result = await leadership.stepDown(nodeId, request.seconds);
    if (!result)
      return {
        refusal: `${nodeId} did not respond, or runs a version without this command. Run the command on its machine, or stop that node.`,
      };
    if (result.leaderId === nodeId && request.seconds > 0)
      return {
        refusal: `${nodeId} is still the leader, because no other node could take over. It will step down as soon as one can. Run "holdfast status" to check the other nodes.`,
      };
    if (result.wasLeader && result.leaderId === '')
      return {
        refusal: `${nodeId} tried to step down, but no new leader is known yet. Run "holdfast status" to check.`,
      };
    return { nodeId, wasLeader: result.wasLeader, leaderId: result.leaderId };
  }),
];
